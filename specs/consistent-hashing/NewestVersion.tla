--------------------------- MODULE NewestVersion ---------------------------
(***************************************************************************)
(* The guarantee for each key, whichever nodes own it: a read returns the  *)
(* newest version that any operation had ended with when the read began,   *)
(* or a newer one.                                                         *)
(***************************************************************************)
EXTENDS Naturals

VARIABLES
    ended,    \* the newest version that an operation has ended with
    readable  \* what a read that begins now can return; empty: it waits

vars == <<ended, readable>>

Init == ended = 0 /\ readable = {0}

Next ==
    /\ ended' >= ended
    /\ \A version \in readable' : version >= ended'

Spec == Init /\ [][Next]_vars

============================================================================
