------------------------------- MODULE MCCells ------------------------------
(***************************************************************************)
(* Bounds, and the bugs that MCCellsBroken*.cfg put in the place of a      *)
(* definition.                                                             *)
(***************************************************************************)
EXTENDS Cells

Never(t) == FALSE
NeverSent(r, t) == FALSE

\* Expected to fail: between the fence and the activation no cell serves.
DebugAlwaysServed ==
  \A t \in Tenant : route[t] # NoRoute => \E c \in Cell : Serves(c, t)

-----------------------------------------------------------------------------
IgnoresFence(c, t) ==
  replica[c][t].status \in {"active", "exporting", "fenced"}

Unchecked(t) == TRUE

CountsRoutes(c) == Cardinality({t \in Tenant : route[t].cell = c}) < Capacity

=============================================================================
