------------------------------ MODULE OneCopy ------------------------------
(***************************************************************************)
(* The guarantee for each key, wherever its range is: it behaves as one    *)
(* copy. A read returns the newest value. While a range is fenced, reads   *)
(* and writes wait.                                                        *)
(*                                                                         *)
(* Values are counted: the first write makes the value 1, the next one 2.  *)
(***************************************************************************)
EXTENDS Naturals

VARIABLES
    value,    \* the newest value
    readable  \* the values that a read could return; empty: it waits

vars == <<value, readable>>

Init == value = 0 /\ readable = {0}

Write ==
    /\ readable = {value}
    /\ value' = value + 1
    /\ readable' = {value'}

Close ==
    /\ readable' = {}
    /\ UNCHANGED value

Open ==
    /\ readable' = {value}
    /\ UNCHANGED value

Next == Write \/ Close \/ Open

Spec == Init /\ [][Next]_vars

============================================================================
