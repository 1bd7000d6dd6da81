------------------ MODULE MCTextbookTwoPhaseLockingClients ------------------
(***************************************************************************)
(* The guarantee of TextbookTwoPhaseLocking, by the calls of its clients.  *)
(* They maintain a plain map, on which each transaction must appear to run *)
(* at the moment of its commit.                                            *)
(***************************************************************************)
EXTENDS MCTextbookTwoPhaseLocking

VARIABLES
  store,    \* the map after the commits so far
  wrote     \* wrote[t]: the keys that t was asked to write

Over(t) == [k \in Key |-> IF k \in wrote[t] THEN t ELSE store[k]]

Call(t) ==
  \/ \E k \in Key :
       /\ Write(t, k) /\ wrote' = [wrote EXCEPT ![t] = @ \cup {k}]
       /\ UNCHANGED store
  \/ Commit(t) /\ store' = Over(t) /\ UNCHANGED wrote
  \/ /\ \/ \E k \in Key, mode \in Mode : Request(t, k, mode)
        \/ \E k \in Key : Read(t, k)
        \/ Grant(t) \/ Abort(t)
     /\ UNCHANGED <<store, wrote>>

ClientSpec ==
  /\ Init /\ store = [k \in Key |-> None] /\ wrote = [t \in Tx |-> {}]
  /\ [][\E t \in Tx : Call(t)]_<<vars, store, wrote>>

\* A read returns the own write, or else the value in the map. That value is
\* still in the map when the transaction commits.
StrictlySerializableProp ==
  [][\A t \in Tx :
       /\ \A r \in reads'[t] \ reads[t] : r.value = Over(t)[r.key]
       /\ status[t] = "active" /\ status'[t] = "committed" =>
            \A r \in reads[t] : r.value \in {t, store[r.key]}]_vars

\* A faulty definition: a write does nothing.
WriteNothing(t, k) == IsRunning(t) /\ Holds(t, k, "exclusive") /\ UNCHANGED vars
=============================================================================
