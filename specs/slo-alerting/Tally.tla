------------------------------- MODULE Tally -------------------------------
(***************************************************************************)
(* What a user of the metrics may rely on. Each event is counted once, is  *)
(* pending for a while, and is then in the total or lost. The total        *)
(* contains only counted events, and never decreases.                      *)
(***************************************************************************)
EXTENDS Naturals

VARIABLES
    waiting,     \* counted, and not in the total yet
    total

vars == <<waiting, total>>

Init ==
    /\ waiting = 0
    /\ total = 0

Count ==
    /\ waiting' = waiting + 1
    /\ UNCHANGED total

\* Some events get into the total, and some are lost.
Move ==
    /\ waiting' \in 0..waiting
    /\ total' \in total..(total + waiting - waiting')

Spec == Init /\ [][Count \/ Move]_vars

============================================================================
