-------------------------------- MODULE Herd --------------------------------
(***************************************************************************)
(* Balancers have the same stale view of the load, and each chooses a      *)
(* backend for its next request without seeing the others' choices.        *)
(* Mitzenmacher, "How Useful Is Old Information?", 2000.                   *)
(*                                                                         *)
(* Each draws two backends at random. The module has one balancer for each *)
(* pair, so it describes the average of those draws, not a run of the      *)
(* code.                                                                   *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS Backend, MaxLoad

Balancer == {pair \in SUBSET Backend : Cardinality(pair) = 2}

VARIABLES
    load,   \* load[b]: the last reported load of backend b
    chosen  \* chosen[l]: where balancer l sends its request, or "nowhere"

vars == <<load, chosen>>

TypeOK ==
    /\ load \in [Backend -> 0..MaxLoad]
    /\ chosen \in [Balancer -> Backend \cup {"nowhere"}]

Init ==
    /\ load \in [Backend -> 0..MaxLoad]
    /\ chosen = [l \in Balancer |-> "nowhere"]

\* What balancer l chooses from.
Drawn(l) == l

Choose(l) ==
    /\ chosen[l] = "nowhere"
    /\ \E b \in Drawn(l) :
        /\ \A c \in Drawn(l) : load[b] <= load[c]
        /\ chosen' = [chosen EXCEPT ![l] = b]
    /\ UNCHANGED load

Next == \E l \in Balancer : Choose(l)

Spec == Init /\ [][Next]_vars

\* Of N backends each is in N - 1 pairs of N * (N - 1) / 2.  So no backend gets
\* more than a share of 2 / N of the requests, however old the view is.
NoHerdInv ==
    \A b \in Backend :
        Cardinality({l \in Balancer : chosen[l] = b}) < Cardinality(Backend)

=============================================================================
