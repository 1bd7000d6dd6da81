-------------------------- MODULE MCOverlayRouting --------------------------
(***************************************************************************)
(* A small network for OverlayRouting, and the bugs that the Broken        *)
(* configurations plant.  The edge e1 has a good path to the shield, which *)
(* may fail.  The edge e2 has a bad one, and a good link to e1.            *)
(***************************************************************************)
EXTENDS OverlayRouting

Triangle(n, m) ==
    IF n = m \/ n = Target THEN 0
    ELSE IF n = "e2" /\ m = Target THEN MaxCost ELSE 1
TriangleCosts(n, m) == {Triangle(n, m)} \ {0}
GoodPath(n, m) == n = "e1" /\ m = Target

\* Plain Bellman-Ford, which counts to infinity.
AlwaysFeasible(r, u) == TRUE

\* The feasible distance is lost in a crash.
Forgotten(n) == FirstRoute(n)

\* Any gain changes the route.
NoHysteresis(distance, r) == distance < r.distance

=============================================================================
