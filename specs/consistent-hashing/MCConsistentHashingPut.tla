----------------------- MODULE MCConsistentHashingPut -----------------------
(***************************************************************************)
(* The safety properties of ConsistentHashing would also hold for servers  *)
(* that store nothing. Here a client repeats its put until a quorum has    *)
(* it.                                                                     *)
(***************************************************************************)
EXTENDS MCConsistentHashing

PutSpec == FairSpec /\ \A n \in Up : WF_vars(Store(n, MaxVersion))

PutEndsProp == <>(NewestEnded = MaxVersion)
=============================================================================
