-------------------------- MODULE InvalidatedCopy --------------------------
(***************************************************************************)
(* What readers of one process can see: for each key nothing, or one value *)
(* that the key has had since its last invalidation.  There are no loads,  *)
(* batches or clocks.  The cache may take or drop a value at any moment.   *)
(***************************************************************************)
CONSTANTS Key, Absent

VARIABLES
    db,      \* db[k]: the row of k
    recent,  \* recent[k]: the rows of k since its last invalidation
    served   \* the pairs of key and value that a read can hit

vars == <<db, recent, served>>

Init ==
    /\ db = [k \in Key |-> Absent]
    /\ recent = [k \in Key |-> {Absent}]
    /\ served = {}

\* Any process changes any rows.  The cache does not notice.
Write ==
    /\ recent' = [k \in Key |-> recent[k] \cup {db'[k]}]
    /\ UNCHANGED served

Invalidate(keys) ==
    /\ recent' = [k \in Key |-> IF k \in keys THEN {db[k]} ELSE recent[k]]
    /\ served' = {e \in served : e.key \notin keys}
    /\ UNCHANGED db

Refill ==
    /\ \A e \in served' : e.value \in recent[e.key]
    /\ \A e, f \in served' : e.key = f.key => e = f
    /\ UNCHANGED <<db, recent>>

Next == Write \/ Refill \/ \E keys \in SUBSET Key : Invalidate(keys)

Spec == Init /\ [][Next]_vars

=============================================================================
