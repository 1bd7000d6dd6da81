-------------------------- MODULE MCMemberRemoval --------------------------
(***************************************************************************)
(* For the models in MCMemberRemoval*.cfg: a split group, and the bug that *)
(* MCMemberRemovalBrokenStable.cfg puts in place of a definition.          *)
(***************************************************************************)
EXTENDS MemberRemoval

CONSTANT Side   \* one side of a partition

\* Fewer states: the origin removes the other side, one node at a time.
RemoveOtherSide(p, q) ==
    /\ p = Origin /\ q \notin Side
    /\ removed' = [removed EXCEPT ![p] = @ \cup {q}]
    /\ UNCHANGED <<known, announced, delivered>>

\* Fewer states: only the nodes on the origin's side receive from others.
LearnOnSide(p, q, have, stable) ==
    /\ p \in Side /\ p # q
    /\ have = Have(q) /\ stable = announced
    /\ known' = [known EXCEPT ![p] = [r \in Node |->
        IF r = p THEN @[r] ELSE Max(@[r], IF r = q THEN have ELSE stable)]]
    /\ UNCHANGED <<removed, announced, delivered>>

\* A message is stable when the remaining members have it, however few.
IsStableWithoutQuorum(p, n) == Node \ removed[p] \subseteq Credited(p, n)

============================================================================
