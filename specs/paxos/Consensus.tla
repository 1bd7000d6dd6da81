------------------------------ MODULE Consensus ------------------------------
(***************************************************************************)
(* The problem: one of several values is chosen, once and for all.         *)
(* Lamport, "Paxos Made Simple", 2001, section 2.1.                        *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANT Value    \* what may be chosen

VARIABLE chosen   \* the chosen value, in a set; empty before that

TypeOK == chosen \subseteq Value

Init == chosen = {}

Choose(value) ==
    /\ chosen = {}
    /\ chosen' = {value}

Next == \E value \in Value : Choose(value)

Spec == Init /\ [][Next]_chosen

----------------------------------------------------------------------------
\* At most one value is ever chosen.
AgreementInv == Cardinality(chosen) <= 1

\* Eventually there is one.
TerminationProp == <>(chosen # {})

============================================================================
