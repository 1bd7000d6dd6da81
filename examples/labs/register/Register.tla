---- MODULE Register ----
\* The clients "alice" and "bob", and three servers.
EXTENDS Calls
CONSTANT Value

Server == {"s1", "s2", "s3"}
Operation == {[type |-> "read"]} \cup [type : {"write"}, value : Value]

\* Declare the variables of the servers and the clients here.

Init ==
  /\ calls = <<>>
  /\ messages = {}

\* The application calls client c.
Call(c, operation) ==
  /\ Begin(c, operation)
  /\ SendAll({[type |-> "Query", source |-> c, dest |-> s] : s \in Server})

Next ==
  \/ \E c \in Client, operation \in Operation : Call(c, operation)
====
