---- MODULE Counter ----
\* The clients "alice" and "bob", and the node "server".
EXTENDS Calls

VARIABLES
  total  \* at the server: the count

Init ==
  /\ total = 0
  /\ calls = <<>>
  /\ messages = {}

\* The application calls client c.
Call(c) ==
  /\ Begin(c, "add")
  /\ Send([type |-> "Add", source |-> c, dest |-> "server"])
  /\ UNCHANGED total

Next ==
  \/ \E c \in Client : Call(c)
====
