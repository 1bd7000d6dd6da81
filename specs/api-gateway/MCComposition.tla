--------------------------- MODULE MCComposition ---------------------------
(***************************************************************************)
(* Bounds for model checking Composition, and the bugs that the Broken     *)
(* configurations plant.                                                   *)
(***************************************************************************)
EXTENDS Composition

\* A page that can do without orders, and an order that needs both services.
TwoRoutes ==
    {[method |-> "GET", required |-> {"users"}, optional |-> {"orders"}],
     [method |-> "POST", required |-> {"orders", "users"}, optional |-> {}]}

AllRoutes == TwoRoutes \cup
    {[method |-> m, required |-> {"orders"}, optional |-> {}] :
        m \in {"GET", "PUT", "DELETE"}}

AllSent(messages) == {messages}

\* Reachable: a degraded response.
DebugDegraded == \A r \in Successes : r.missing = {}

-----------------------------------------------------------------------------
Always(x) == TRUE
Never(x) == FALSE

\* Any part makes a response.
HasAnyPart(route, parts) == parts # {}

=============================================================================
