-------------------------- MODULE MCBackendViews ---------------------------
(***************************************************************************)
(* The bound of MCBackendViews*.cfg, and the bug of the broken one.        *)
(***************************************************************************)
EXTENDS BackendViews

Bounded == \A b \in Backend : view[b].load <= MaxLoad
NeverHear(b, member) == FALSE /\ UNCHANGED vars

\* The cookie is ignored.
NeverSticks(sticky, among) == FALSE

============================================================================
