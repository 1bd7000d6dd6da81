--------------------------- MODULE MCShardHistory ---------------------------
(***************************************************************************)
(* ShuffleSharding, with the workers that have ever been in the shard of a *)
(* poison tenant. The property does not read the routes, so it also        *)
(* notices a wrong one.                                                    *)
(***************************************************************************)
EXTENDS MCShuffleSharding

VARIABLE exposed

RecordedNext ==
  Next /\ exposed' = exposed \cup UNION {shard'[p] : p \in Poison}

RecordedSpec == Init /\ exposed = {} /\ [][RecordedNext]_<<vars, exposed>>

\* A poison tenant takes down only its own shards, present or former.
OnlyOwnShardsInv == down \ Fragile \subseteq exposed

-----------------------------------------------------------------------------
\* A tenant's route names every worker in service.
AnnouncePool(t) ==
  /\ announced' = [announced EXCEPT ![t] = @ \cup pool]
  /\ UNCHANGED <<placement, reached, down, served>>

=============================================================================
