---------------------------- MODULE IndexedTable ----------------------------
(***************************************************************************)
(* What clients see of a table during a schema change: each row changes    *)
(* atomically, and a query on any server returns exactly the rows that     *)
(* have its value.                                                         *)
(***************************************************************************)
CONSTANTS Key, Value, Nothing

VARIABLES
    rows,    \* the table
    found    \* found[value]: every answer that a query for it can get now

vars == <<rows, found>>

Exactly(table) == [value \in Value |-> {{k \in Key : table[k] = value}}]

Init ==
    /\ rows = [k \in Key |-> Nothing]
    /\ found = Exactly(rows)

Next ==
    \E k \in Key, value \in Value \cup {Nothing} :
        /\ rows' = [rows EXCEPT ![k] = value]
        /\ found' = Exactly(rows')

Spec == Init /\ [][Next]_vars

=============================================================================
