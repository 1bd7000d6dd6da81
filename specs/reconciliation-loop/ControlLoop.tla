----------------------------- MODULE ControlLoop ----------------------------
(***************************************************************************)
(* What a user may rely on: the controllers act like one controller that   *)
(* reads and writes atomically.  Each of its steps adds a desired pod, or  *)
(* removes a pod that is not desired.  Everything else is a disturbance.   *)
(***************************************************************************)
EXTENDS Naturals

VARIABLES
    desired,        \* the pods that should exist
    actual,         \* the pods that do exist
    disturbances    \* the number of changes by users, and of failed pods

vars == <<desired, actual, disturbances>>

Init == desired = {} /\ actual = {} /\ disturbances = 0

\* Any desired state may follow, and any pods may be lost.
Disturb ==
    /\ disturbances' = disturbances + 1
    /\ actual' \subseteq actual

Add(pod) ==
    /\ \A other \in actual : other.identity # pod.identity
    /\ actual' = actual \cup {pod}
    /\ UNCHANGED <<desired, disturbances>>

Remove(pod) ==
    /\ actual' = actual \ {pod}
    /\ UNCHANGED <<desired, disturbances>>

Next ==
    \/ Disturb
    \/ \E pod \in desired \ actual : Add(pod)
    \/ \E pod \in actual \ desired : Remove(pod)

Spec == Init /\ [][Next]_vars

=============================================================================
