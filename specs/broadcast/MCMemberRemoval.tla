-------------------------- MODULE MCMemberRemoval --------------------------
(***************************************************************************)
(* For the models in MCMemberRemoval*.cfg: a split group, and the bug that *)
(* MCMemberRemovalBrokenStable.cfg puts in place of a definition.          *)
(***************************************************************************)
EXTENDS MemberRemoval

CONSTANT Side   \* one side of a partition

\* The actions as they are before a configuration replaces them.
Original == INSTANCE MemberRemoval

\* Fewer states: the origin removes the other side, one node at a time.
RemoveOtherSide(p, q) == p = Origin /\ q \notin Side /\ Original!Remove(p, q)

\* Fewer states: only the nodes on the origin's side receive from others.
LearnOnSide(p, q, have, stable) ==
    /\ p \in Side /\ have = Have(q) /\ stable = announced
    /\ Original!Learn(p, q, have, stable)

\* A message is stable when the remaining members have it, however few.
IsStableWithoutQuorum(p, n) == Node \ removed[p] \subseteq Credited(p, n)

============================================================================
