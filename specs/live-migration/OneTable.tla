------------------------------ MODULE OneTable ------------------------------
(***************************************************************************)
(* The guarantee for instances while their table moves: there is one       *)
(* table. A read returns the newest value of its key. During a cutover or  *)
(* a rollback, reads and writes wait.                                      *)
(***************************************************************************)
CONSTANTS Key, Value, None

VARIABLES
    table,    \* the newest value of each key
    readable  \* the tables that a read could see; empty: it waits

vars == <<table, readable>>

Init ==
    /\ table = [k \in Key |-> None]
    /\ readable = {table}

Write(key, value) ==
    /\ readable = {table}
    /\ table' = [table EXCEPT ![key] = value]
    /\ readable' = {table'}

Close ==
    /\ readable' = {}
    /\ UNCHANGED table

Open ==
    /\ readable' = {table}
    /\ UNCHANGED table

Next ==
    \/ \E key \in Key, value \in Value \cup {None} : Write(key, value)
    \/ Close
    \/ Open

Spec == Init /\ [][Next]_vars

============================================================================
