------------------------- MODULE OverlayConvergence -------------------------
(***************************************************************************)
(* The routes of OverlayRouting become short once the links stop changing. *)
(* Here an update arrives in the step in which it is sent, since an old    *)
(* update that arrives again and again could disturb a route for ever.     *)
(***************************************************************************)
EXTENDS OverlayRouting

CONSTANT MaxChange

VARIABLE changes     \* how often a link has changed

all == <<vars, changes>>

\* The nodes in a ring, with a costly link from e2 to the target.
Ring(n, m) ==
    CASE {n, m} \in {{Target, "e1"}, {"e1", "e3"}, {"e3", "e2"}} -> 1
      [] {n, m} = {Target, "e2"} -> MaxCost
      [] OTHER -> 0

Exchange(n, m) ==
    /\ cost[n][m] > 0
    /\ route' = [route EXCEPT ![n] = Selected(n, UpdateOf(m))]
    /\ UNCHANGED <<cost, updates, crashes, changes>>

\* A link fails or returns, in both directions.
Toggle(n, m) ==
    /\ changes < MaxChange /\ FirstCost(n, m) > 0
    /\ changes' = changes + 1
    /\ LET c == FirstCost(n, m) - cost[n][m]
       IN cost' = [cost EXCEPT ![n][m] = c, ![m][n] = c]
    /\ route' = [route EXCEPT ![n] = Withdrawn(@, m), ![m] = Withdrawn(@, n)]
    /\ UNCHANGED <<updates, crashes>>

ConvergenceSpec ==
    /\ Init /\ changes = 0
    /\ [][\E n, m \in Node : Exchange(n, m) \/ Toggle(n, m)]_all
    /\ \A n, m \in Node : WF_all(Exchange(n, m))

RECURSIVE Connected(_)
Connected(S) ==
    LET more == S \cup {n \in Node : \E m \in S : cost[n][m] > 0}
    IN IF more = S THEN S ELSE Connected(more)

\* A node has a route in the end exactly if a path exists.
ReachableIfConnectedProp ==
    <>[](Connected({Target}) = {n \in Node : route[n].distance < Infinity})

\* In the end no neighbour, nor the direct path, is better by more than the
\* hysteresis.
DetourBoundedProp ==
    <>[](\A n, m \in Node : cost[n][m] > 0 =>
            route[n].distance <= cost[n][m] + route[m].distance + Hysteresis)

=============================================================================
