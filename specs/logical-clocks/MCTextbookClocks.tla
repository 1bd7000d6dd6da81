-------------------------- MODULE MCTextbookClocks --------------------------
(***************************************************************************)
(* The bound of the configurations, and the classic bugs. Each             *)
(* configuration MCTextbookClocksBroken*.cfg puts one in place of a        *)
(* definition.                                                             *)
(***************************************************************************)
EXTENDS TextbookClocks, FiniteSets, TLC

CONSTANT EventsMax    \* of all processes together

Symmetry == Permutations(Process)
Bound == Cardinality(Event) <= EventsMax

\* The receiver ignores the time of the message.
OwnTime(p, m) == time[p]

\* The receiver merges only the sender's own entry.
OnlySender(p, m) ==
  [vector[p] EXCEPT ![m.source] = Max(@, m.vector[m.source])]
=============================================================================
