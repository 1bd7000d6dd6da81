----------------------------- MODULE Membership -----------------------------
(***************************************************************************)
(* The safety specification of a group of failure detectors. Each node     *)
(* numbers its own incarnations, and no other node may begin one. A node's *)
(* view of another never goes back to older information, unless it crashes *)
(* and forgets everything.                                                 *)
(*                                                                         *)
(* That detectors are right eventually is a liveness property, in          *)
(* Swim.tla.                                                               *)
(***************************************************************************)
EXTENDS Naturals

CONSTANT Node

VARIABLES
    inc,  \* inc[j]: the incarnation of j, which its disk keeps
    view  \* view[i][j]: the status and incarnation of j, as i lists it

vars == <<inc, view>>

Unknown == [status |-> "unknown", inc |-> 0]
Rank == [unknown |-> 0, alive |-> 1, suspect |-> 2, dead |-> 3, left |-> 4]

\* A newer incarnation wins.  Within one incarnation the higher rank wins.
Newer(update, old) ==
    \/ update.inc > old.inc
    \/ update.inc = old.inc /\ Rank[update.status] > Rank[old.status]

Own(j, n) == [status |-> "alive", inc |-> n]

Init ==
    /\ inc = [j \in Node |-> 1]
    /\ view = [i \in Node |->
        [j \in Node |-> IF i = j THEN Own(j, 1) ELSE Unknown]]

\* A node starts, or refutes a claim about itself.
Renew(j) ==
    /\ inc' = [inc EXCEPT ![j] = @ + 1]
    /\ view' = [view EXCEPT ![j][j] = Own(j, inc[j] + 1)]

Learn(i, j) ==
    /\ view'[i][j].inc <= inc[j]
    /\ Newer(view'[i][j], view[i][j])
    /\ view' = [view EXCEPT ![i][j] = view'[i][j]]
    /\ UNCHANGED inc

Forget(i) ==
    /\ view' = [view EXCEPT ![i] = [j \in Node |-> Unknown]]
    /\ UNCHANGED inc

Next == \E i \in Node : Renew(i) \/ Forget(i) \/ \E j \in Node : Learn(i, j)

Spec == Init /\ [][Next]_vars

============================================================================
