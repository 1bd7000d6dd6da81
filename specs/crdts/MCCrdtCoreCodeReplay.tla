----------------------- MODULE MCCrdtCoreCodeReplay ------------------------
(***************************************************************************)
(* What random histories are compared with: CrdtCore with the eviction of  *)
(* DeltaBuffer.tla.                                                        *)
(***************************************************************************)
EXTENDS MCCrdtCoreCode, DeltaBuffer

============================================================================
