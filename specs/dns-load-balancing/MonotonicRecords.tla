-------------------------- MODULE MonotonicRecords --------------------------
(***************************************************************************)
(* What a client of the zone may rely on.  Each name is a register that    *)
(* holds a published plan.  It only moves to newer plans, and never to one *)
(* without addresses.  It may skip plans, and names move independently.    *)
(***************************************************************************)
EXTENDS Integers

CONSTANT Name

VARIABLES
    published,  \* the plans that the planner has made
    record      \* the plan that each name resolves to

vars == <<published, record>>

Init ==
    /\ published = {}
    /\ record = [n \in Name |-> [generation |-> 0, addresses |-> {}]]

Publish == published \subseteq published' /\ UNCHANGED record

Advance(n, p) ==
    /\ p.generation > record[n].generation /\ p.addresses # {}
    /\ record' = [record EXCEPT ![n] = p]
    /\ UNCHANGED published

Next == Publish \/ \E n \in Name, p \in published : Advance(n, p)

Spec == Init /\ [][Next]_vars

=============================================================================
