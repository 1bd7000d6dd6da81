------------------------------ MODULE KeyValue ------------------------------
(***************************************************************************)
(* The state machine: a map from keys to values with put, append and       *)
(* compare-and-set, and a session for each client (thesis, section 6.3)    *)
(* with the number and the response of its last command. A command that is *)
(* in the log twice is executed once.                                      *)
(*                                                                         *)
(* Sessions exist from the start here. Sessions.tla has their expiry.      *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Key,      \* the keys of the store
  Client,   \* the clients, each with a session
  Nil,      \* the value of an absent key, and the response to a put
  NoOp      \* the command with which a leader begins its term

IsQuery(operation) == operation.type = "get"

FirstMachine ==
  [store |-> [key \in Key |-> Nil],
   sessions |-> [client \in Client |-> [number |-> 0, answer |-> Nil]]]

Written(store, operation) ==
  LET current == store[operation.key]
  IN  CASE operation.type = "put" -> operation.value
        [] operation.type = "append" ->
             IF current = Nil THEN operation.value
             ELSE current \o operation.value
        [] operation.type = "cas" ->
             IF current = operation.from THEN operation.to ELSE current

\* The response to an operation on this store.
Answer(store, operation) ==
  CASE operation.type = "get" -> store[operation.key]
    [] operation.type = "cas" -> store[operation.key] = operation.from
    [] OTHER -> Nil

\* Commands of a client come in order, but old ones may come again.
IsNew(machine, command) ==
  /\ command # NoOp
  /\ command.number > machine.sessions[command.client].number

Applied(machine, command) ==
  IF ~IsNew(machine, command) THEN machine
  ELSE LET operation == command.operation
       IN  [store |-> [machine.store EXCEPT
              ![operation.key] = Written(machine.store, operation)],
            sessions |-> [machine.sessions EXCEPT
              ![command.client] =
                [number |-> command.number,
                 answer |-> Answer(machine.store, operation)]]]

\* The machine after these entries of the log, beginning with `machine`.
AppliedAll(machine, entries) ==
  LET After[n \in 0 .. Len(entries)] ==
        IF n = 0 THEN machine
        ELSE Applied(After[n - 1], entries[n].command)
  IN  After[Len(entries)]
=============================================================================
