---- MODULE Counter ----
\* The server. Any request may arrive at any time, also twice.
EXTENDS Naturals

Client == {"alice", "bob"}

VARIABLES
  total,  \* the count
  last,   \* last[c]: the id of the last counted request of c
  result  \* result[c]: the answer to that request

Init ==
  /\ total = 0
  /\ last = [c \in Client |-> 0]
  /\ result = [c \in Client |-> 0]

\* The server counts the request id of client c.
Add(c, id) ==
  /\ UNCHANGED <<total, last, result>>  \* Replace this line.

Next == \E c \in Client, id \in 1..3 : Add(c, id)
====
