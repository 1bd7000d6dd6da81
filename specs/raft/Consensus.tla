----------------------------- MODULE Consensus ------------------------------
(***************************************************************************)
(* Consensus: at most one value is chosen, and it stays chosen. The        *)
(* instantiating module says which values may be chosen.                   *)
(***************************************************************************)
EXTENDS FiniteSets

VARIABLE chosen  \* the values that are chosen

Init == chosen = {}

Choose ==
  /\ chosen = {}
  /\ Cardinality(chosen') = 1

Spec == Init /\ [][Choose]_chosen
=============================================================================
