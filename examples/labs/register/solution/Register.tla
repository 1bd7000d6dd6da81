---- MODULE Register ----
\* The clients "alice" and "bob", and three servers.
EXTENDS Calls
CONSTANT Value

Server == {"s1", "s2", "s3"}
Operation == {[type |-> "read"]} \cup [type : {"write"}, value : Value]

VARIABLES
  copy,    \* copy[n]: the newest copy that the server or client n has seen
  id,      \* id[c]: the number of the latest round of client c
  phase,   \* phase[c]: the request of that round, "Query" or "Store"
  missing  \* missing[c]: the servers that have not replied in that round

Empty == [version |-> 0, writer |-> 0, value |-> None]
Newer(a, b) ==
  IF a.version > b.version \/ (a.version = b.version /\ a.writer > b.writer)
  THEN a ELSE b

Init ==
  /\ copy = [n \in Server \cup Client |-> Empty]
  /\ id = [c \in Client |-> 0]
  /\ phase = [c \in Client |-> "Query"]
  /\ missing = [c \in Client |-> Server]
  /\ calls = <<>>
  /\ messages = {}

Round(c, type, new) ==
  /\ copy' = [copy EXCEPT ![c] = new]
  /\ id' = [id EXCEPT ![c] = id[c] + 1]
  /\ phase' = [phase EXCEPT ![c] = type]
  /\ missing' = [missing EXCEPT ![c] = Server]
  /\ SendAll({[type |-> type, source |-> c, dest |-> s,
               id |-> id[c] + 1, copy |-> new] : s \in Server})

\* The application calls client c.
Call(c, operation) == Begin(c, operation) /\ Round(c, "Query", Empty)

OnQuery(m) ==
  /\ m.type = "Query"
  /\ Send([type |-> "Reply", source |-> m.dest, dest |-> m.source,
           id |-> m.id, copy |-> copy[m.dest]])
  /\ UNCHANGED <<copy, id, phase, missing, calls>>

OnStore(m) ==
  /\ m.type = "Store"
  /\ copy' = [copy EXCEPT ![m.dest] = Newer(m.copy, copy[m.dest])]
  /\ Send([type |-> "Reply", source |-> m.dest, dest |-> m.source,
           id |-> m.id, copy |-> Empty])
  /\ UNCHANGED <<id, phase, missing, calls>>

\* A read stores what it has found, and a write the next version.
ToStore(c, found) ==
  IF OperationOf(c).type = "read" THEN found
  ELSE [version |-> found.version + 1, value |-> OperationOf(c).value,
        writer |-> IF c = "alice" THEN 1 ELSE 2]

OnReply(m) ==
  LET c == m.dest
      found == Newer(m.copy, copy[c])
      rest == missing[c] \ {m.source}
  IN  /\ m.type = "Reply" /\ IsWaiting(c) /\ m.id = id[c]
      /\ IF Cardinality(rest) <= 1 /\ phase[c] = "Query"
         THEN Round(c, "Store", ToStore(c, found)) /\ UNCHANGED calls
         ELSE /\ copy' = [copy EXCEPT ![c] = found]
              /\ missing' = [missing EXCEPT ![c] = rest]
              /\ IF Cardinality(rest) > 1 THEN UNCHANGED calls
                 ELSE Answer(c, IF OperationOf(c).type = "read"
                                THEN found.value ELSE None)
              /\ UNCHANGED <<id, phase, messages>>

Next ==
  \/ \E c \in Client, operation \in Operation : Call(c, operation)
  \/ \E m \in messages : OnQuery(m) \/ OnStore(m) \/ OnReply(m)
====
