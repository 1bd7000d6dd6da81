-------------------------- MODULE MCDnsPlanEnactor --------------------------
(***************************************************************************)
(* Bounds for model checking DnsPlanEnactor, and the bugs that the Broken  *)
(* configurations plant.                                                   *)
(***************************************************************************)
EXTENDS DnsPlanEnactor

\* In turn, no endpoint and one endpoint pass their health checks.
Alternating == IF plan.generation % 2 = 0 THEN {{}} ELSE {{"192.0.2.1"}}

\* Reachable: a change is on its way whose plan is older than the active one.
DebugLateChange == \A m \in changes :
    m.plan \in stored \/ m.plan.generation >= active[m.name]

\* Reachable: a client has cached a plan that the zone has deleted.
DebugStaleCache == \A c \in Client, n \in Name :
    cache[c][n] \in stored \cup {NoPlan}

-----------------------------------------------------------------------------
Always(x) == TRUE
Never(x) == FALSE

\* The enactor applies any plan that differs from the active one.
IsOther(p, r) == p # NoPlan /\ p.generation # r.generation

\* The planner does not fail open.
OnlyHealthy(healthy) == healthy

\* A change fails if the plan that it replaces has been deleted.
ReplacesStoredPlan(m) == active[m.name] = 0 \/ Resolution(m.name) # NoPlan

\* The client ignores the TTL.
NeverExpire(c, n) == FALSE /\ UNCHANGED vars

=============================================================================
