-------------------------- MODULE MCShuffleSharding -------------------------
(***************************************************************************)
(* Bounds, and the bugs that MCShuffleShardingBroken*.cfg put in the place *)
(* of a definition.                                                        *)
(***************************************************************************)
EXTENDS ShuffleSharding, TLC

Symmetric == Permutations(InitialPool)

Never(t) == FALSE
NeverSent(t, w) == FALSE

\* A worker that has left does not return.
UnusedSpare == Worker \ (InitialPool \cup pool)

\* Tenant 1 gets workers 1 and 2, and tenant 2 gets workers 2 and 3.
IsAdjacent(t, S) == S = {t, t + 1}

\* Expected to fail: two poison tenants can take a whole shard between them.
DebugNoOutage == \A t \in Resident \ Poison : ~(shard[t] \subseteq down)

-----------------------------------------------------------------------------
WholePool(t) == pool

WithDuplicates(t, S) == S \subseteq pool /\ Cardinality(S) \in 1..ShardSize

Unchecked(S) == TRUE

Redrawn(t, w, v) ==
  IF shard[t] = {} THEN {}
  ELSE CHOOSE S \in SUBSET Substituted(pool, w, v) : Cardinality(S) = ShardSize

=============================================================================
