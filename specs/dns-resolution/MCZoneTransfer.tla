-------------------------- MODULE MCZoneTransfer ---------------------------
(***************************************************************************)
(* What MCZoneTransfer*.cfg leave out, and the bug of the broken one.      *)
(***************************************************************************)
EXTENDS ZoneTransfer

Never == FALSE

\* Over TCP, a request arrives once.
IsAskedOnce == waiting /\ batches = {}

\* Every batch is served as soon as it arrives.
IsCompleteAlways(batch) == TRUE

============================================================================
