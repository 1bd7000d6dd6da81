----------------- MODULE MCTextbookSnapshotIsolationClients -----------------
(***************************************************************************)
(* The guarantee of TextbookSnapshotIsolation, without times and versions. *)
(* The calls of the clients maintain a plain map, and a snapshot is a copy *)
(* of it.                                                                  *)
(***************************************************************************)
EXTENDS MCTextbookSnapshotIsolation

VARIABLES
  store,    \* the map after the commits so far
  copy,     \* copy[t]: the map when t began
  wrote     \* wrote[t]: the keys that t was asked to write

observed == <<store, copy, wrote>>

Over(map, t) == [k \in Key |-> IF k \in wrote[t] THEN t ELSE map[k]]

Call(t) ==
  \/ /\ Begin(t) /\ copy' = [copy EXCEPT ![t] = store]
     /\ UNCHANGED <<store, wrote>>
  \/ \E k \in Key :
       /\ Write(t, k) /\ wrote' = [wrote EXCEPT ![t] = @ \cup {k}]
       /\ UNCHANGED <<store, copy>>
  \/ Commit(t) /\ store' = Over(store, t) /\ UNCHANGED <<copy, wrote>>
  \/ Abort(t) /\ UNCHANGED observed

ClientSpec ==
  /\ Init /\ store = [k \in Key |-> None]
  /\ copy = [t \in Tx |-> store] /\ wrote = [t \in Tx |-> {}]
  /\ [][\E t \in Tx : Call(t)]_<<vars, observed>>

\* A read would return the own write, or else the value in the copy. It changes
\* nothing that another action reads, so ClientSpec need not take it.
ReadsSnapshotInv ==
  \A t \in Tx, k \in Key : status[t] = "active" =>
    LET due == [key |-> k, value |-> Over(copy[t], t)[k]]
    IN  ENABLED (Read(t, k) /\ due \in reads'[t])

\* No commit overwrites a value that its transaction could not see.
KeepsUpdatesProp ==
  [][\A t \in Tx : status[t] = "active" /\ status'[t] = "committed" =>
       \A k \in wrote[t] : store[k] = copy[t][k]]_vars

\* A faulty definition: every snapshot has the first values.
FirstValue(k, time) == None
=============================================================================
