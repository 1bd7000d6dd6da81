--------------------------- MODULE MCRttSampling ---------------------------
(***************************************************************************)
(* The bug of MCRttSamplingBrokenAnyPacket.cfg.                            *)
(***************************************************************************)
EXTENDS RttSampling

\* The packets that follow a timeout are taken for new ones.
TimeAnyPacket(packet) == TRUE

============================================================================
