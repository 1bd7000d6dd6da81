------------------------- MODULE MCLamportMutexTrio -------------------------
(***************************************************************************)
(* For the comparison with the code on three processes.  Alice and Bob ask *)
(* at the same time, and both need Carol's reply.  The search ends where   *)
(* Carol asks too, or Bob leaves.                                          *)
(***************************************************************************)
EXTENDS MCLamportMutex

TwoCompete ==
    /\ \A lock \in Lock : OwnRequests(carol, lock) = {}
    /\ \A i \in DOMAIN net[bob][alice] : net[bob][alice][i].type # "Release"

============================================================================
