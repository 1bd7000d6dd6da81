------------------------------- MODULE BlobMap ------------------------------
(***************************************************************************)
(* A blob store as its clients see it: a map in which one step changes one *)
(* key, atomically, to a value that was uploaded.                          *)
(***************************************************************************)
CONSTANTS Key, Value, Absent

VARIABLE value

Init == value = [k \in Key |-> Absent]

Next ==
  \E k \in Key, v \in Value \cup {Absent} : value' = [value EXCEPT ![k] = v]

Spec == Init /\ [][Next]_value

=============================================================================
