-------------------------- MODULE MCDeregistration --------------------------
(***************************************************************************)
(* For the models in MCDeregistration*.cfg: a bug.                         *)
(***************************************************************************)
EXTENDS Deregistration

\* A removal waits for deregistered balancers too.
Everybody == Balancer

=============================================================================
