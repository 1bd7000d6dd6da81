---- MODULE LockServer ----
\* Three clients, and the node "server".
EXTENDS Network

Client == {"alice", "bob", "carol"}

VARIABLES
  phase  \* phase[c]: "idle", "waiting", "holding" or "done"

Init ==
  /\ phase = [c \in Client |-> "idle"]
  /\ messages = {}

\* Client c asks for the lock.
Ask(c) ==
  /\ phase[c] = "idle"
  /\ phase' = [phase EXCEPT ![c] = "waiting"]
  /\ Send([type |-> "Request", source |-> c, dest |-> "server"])

Next ==
  \/ \E c \in Client : Ask(c)
====
