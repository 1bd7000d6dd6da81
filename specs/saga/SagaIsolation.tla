--------------------------- MODULE SagaIsolation ---------------------------
(***************************************************************************)
(* What others may see of a saga: it is atomic, but not isolated.  Its     *)
(* steps appear one by one, marked as pending, and may vanish again.  That *)
(* mark is the semantic lock.  A final step stays, so a reader that relies *)
(* only on final steps makes no dirty read.                                *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS Saga, Step

VARIABLES
    fate,       \* of each saga: "open", "whole" or "nothing"
    pending,    \* its steps that others see, and should not rely on
    final       \* its steps that stay

vars == <<fate, pending, final>>

Init ==
    /\ fate = [g \in Saga |-> "open"]
    /\ pending = [g \in Saga |-> {}]
    /\ final = [g \in Saga |-> {}]

\* A late command can appear even in a saga that was abandoned.
Appear(g, k) ==
    /\ fate[g] # "whole"
    /\ k \notin pending[g]
    /\ pending' = [pending EXCEPT ![g] = @ \cup {k}]
    /\ UNCHANGED <<fate, final>>

\* The pivot: all steps before it are there, and will become final.
Decide(g, k) ==
    /\ fate[g] = "open"
    /\ pending[g] = 1..(k - 1)
    /\ fate' = [fate EXCEPT ![g] = "whole"]
    /\ final' = [final EXCEPT ![g] = {k}]
    /\ UNCHANGED pending

Settle(g, k) ==
    /\ fate[g] = "whole"
    /\ k \in pending[g]
    /\ pending' = [pending EXCEPT ![g] = @ \ {k}]
    /\ final' = [final EXCEPT ![g] = @ \cup {k}]
    /\ UNCHANGED fate

\* A retriable step is final at once.
Follow(g, k) ==
    /\ fate[g] = "whole"
    /\ final[g] = 1..(k - 1)
    /\ final' = [final EXCEPT ![g] = @ \cup {k}]
    /\ UNCHANGED <<fate, pending>>

Abandon(g) ==
    /\ fate[g] = "open"
    /\ fate' = [fate EXCEPT ![g] = "nothing"]
    /\ UNCHANGED <<pending, final>>

Vanish(g, k) ==
    /\ fate[g] = "nothing"
    /\ k \in pending[g]
    /\ pending' = [pending EXCEPT ![g] = @ \ {k}]
    /\ UNCHANGED <<fate, final>>

Next ==
    \E g \in Saga :
        \/ Abandon(g)
        \/ \E k \in Step :
            \/ Appear(g, k) \/ Decide(g, k) \/ Settle(g, k)
            \/ Follow(g, k) \/ Vanish(g, k)

Spec == Init /\ [][Next]_vars

============================================================================
