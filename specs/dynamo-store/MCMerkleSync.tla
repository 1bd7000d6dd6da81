---------------------------- MODULE MCMerkleSync ----------------------------
(***************************************************************************)
(* For the models in MCMerkleSync*.cfg, and the bugs that the              *)
(* MCMerkleSyncBroken*.cfg put in place of a definition.                   *)
(***************************************************************************)
EXTENDS MerkleSync, TLC

Symmetric == Permutations(Replica)

\* The tombstone is collected before its deletion is stable.
CollectAtOnce(n, k) ==
    /\ tree[n][k] = Tombstone
    /\ Change(n, k, Absent)
    /\ UNCHANGED <<open, common>>

\* A tree of only the present keys, which cannot show a deletion.
HashOfValues(n, range) == {k \in range : tree[n][k] = Value}

============================================================================
