---------------------------- MODULE MCWoundWait ----------------------------
(***************************************************************************)
(* Bounds for the models of wound-wait, and the bugs that                  *)
(* MCWoundWaitBroken*.cfg put in place of a definition.                    *)
(***************************************************************************)
EXTENDS WoundWait, TLC

AllRanges == {{k} : k \in Key} \cup {Key}
Symmetry == Permutations(Tx) \cup Permutations(Key)
Never == FALSE

----------------------------------------------------------------------------
\* A retry gets a new timestamp.
NewTimestamp(t) == Append(Without(t), t)

\* The holders of shared locks are not wounded.
OnlyWriters(r) ==
  {u \in Holders(r) : Older(r.tx, u) /\ r.keys \cap exclusive[u] # {}}

\* A prepared transaction is wounded like any other.
AllYounger(r) == {u \in Holders(r) : Older(r.tx, u)}

\* Expected to fail: an older transaction can wait for a prepared one.
DebugWaitsForPrepared ==
  \A r \in waiting : \A u \in Holders(r) : Older(u, r.tx)

=============================================================================
