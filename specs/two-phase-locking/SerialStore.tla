---------------------------- MODULE SerialStore ----------------------------
(***************************************************************************)
(* The specification for clients: each transaction happens in one step. It *)
(* reads the current values, and then writes. Since the step lies between  *)
(* the first request and the answer, this is strict serializability.       *)
(***************************************************************************)
CONSTANTS Tx, Key, None

VARIABLES
  data,     \* [Key -> its last writer, or None]
  answers   \* [Tx -> what it has read, <<key, writer>>, or None before]

vars == <<data, answers>>

Init ==
  /\ data = [k \in Key |-> None]
  /\ answers = [t \in Tx |-> None]

Execute(t, reads, writes) ==
  /\ answers[t] = None
  /\ answers' = [answers EXCEPT ![t] = {<<k, data[k]>> : k \in reads}]
  /\ data' = [k \in Key |-> IF k \in writes THEN t ELSE data[k]]

Next ==
  \E t \in Tx, reads, writes \in SUBSET Key : Execute(t, reads, writes)

Spec == Init /\ [][Next]_vars

=============================================================================
