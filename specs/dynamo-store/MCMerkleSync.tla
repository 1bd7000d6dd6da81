---------------------------- MODULE MCMerkleSync ----------------------------
(***************************************************************************)
(* For the models in MCMerkleSync*.cfg, and the bugs that the              *)
(* MCMerkleSyncBroken*.cfg put in place of a definition.                   *)
(***************************************************************************)
EXTENDS MerkleSync, TLC

Symmetric == Permutations(Replica)

\* The tombstone goes, and nothing is remembered of it.
CollectAtOnce(n, k) ==
    /\ tree[n][k] = Tombstone
    /\ Change(n, k, Nothing)
    /\ UNCHANGED <<open, common>>

\* A tree of only the present keys, which cannot show a deletion.
HashOfValues(n, range) == {k \in range : tree[n][k] = Value}

============================================================================
