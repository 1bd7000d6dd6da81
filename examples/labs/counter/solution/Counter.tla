---- MODULE Counter ----
\* The clients "alice" and "bob", and the node "server".
EXTENDS Calls

VARIABLES
  id,     \* id[c]: the number of the latest request of client c
  total,  \* at the server: the count
  last,   \* at the server: last[c] is the latest counted request of c
  result  \* at the server: result[c] is the answer to that request

Init ==
  /\ id = [c \in Client |-> 0]
  /\ total = 0
  /\ last = [c \in Client |-> 0]
  /\ result = [c \in Client |-> 0]
  /\ calls = <<>>
  /\ messages = {}

\* The application calls client c.
Call(c) ==
  /\ Begin(c, "add")
  /\ id' = [id EXCEPT ![c] = id[c] + 1]
  /\ Send([type |-> "Add", source |-> c, dest |-> "server", id |-> id[c] + 1])
  /\ UNCHANGED <<total, last, result>>

\* A copy of a request needs no step: its reply is still in `messages`.
OnAdd(m) ==
  /\ m.type = "Add"
  /\ m.id > last[m.source]
  /\ total' = total + 1
  /\ last' = [last EXCEPT ![m.source] = m.id]
  /\ result' = [result EXCEPT ![m.source] = total + 1]
  /\ Send([type |-> "Added", source |-> "server", dest |-> m.source,
           id |-> m.id, total |-> total + 1])
  /\ UNCHANGED <<id, calls>>

OnAdded(m) ==
  /\ m.type = "Added"
  /\ m.id = id[m.dest]
  /\ Answer(m.dest, m.total)
  /\ UNCHANGED <<id, total, last, result, messages>>

\* The client keeps its id, so the code must have it on disk.
Crash(c) ==
  /\ Abandon(c)
  /\ UNCHANGED <<id, total, last, result, messages>>

Next ==
  \/ \E c \in Client : Call(c) \/ Crash(c)
  \/ \E m \in messages : OnAdd(m) \/ OnAdded(m)
====
