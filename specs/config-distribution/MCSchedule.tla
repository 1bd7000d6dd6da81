----------------------------- MODULE MCSchedule -----------------------------
(***************************************************************************)
(* A negative control for Schedule, and the bug that its Broken            *)
(* configuration plants.                                                   *)
(***************************************************************************)
EXTENDS Schedule

\* Reachable: proxies that started at different times poll in the same tick.
DebugCollision == \A p \in Proxy \cap Running : Cardinality(SameTick(p)) <= Cap

\* Every proxy polls as soon as it has started.
NoJitter(p) == 0

=============================================================================
