---- MODULE LockServer ----
\* Three clients, and the node "server".
EXTENDS Network

Client == {"alice", "bob", "carol"}

VARIABLES
  phase,  \* phase[c]: "idle", "waiting", "holding" or "done"
  owner   \* at the server: the client that has the lock, or None

Init ==
  /\ phase = [c \in Client |-> "idle"]
  /\ owner = None
  /\ messages = {}

\* Client c asks for the lock.
Ask(c) ==
  /\ phase[c] = "idle"
  /\ phase' = [phase EXCEPT ![c] = "waiting"]
  /\ Send([type |-> "Request", source |-> c, dest |-> "server"])
  /\ UNCHANGED owner

OnRequest(m) ==
  /\ m.type = "Request"
  /\ owner = None
  /\ owner' = m.source
  /\ Send([type |-> "Grant", source |-> "server", dest |-> m.source])
  /\ UNCHANGED phase

\* A second copy of the Grant finds the client in another phase.
OnGrant(m) ==
  /\ m.type = "Grant"
  /\ phase[m.dest] = "waiting"
  /\ phase' = [phase EXCEPT ![m.dest] = "holding"]
  /\ UNCHANGED <<owner, messages>>

Leave(c) ==
  /\ phase[c] = "holding"
  /\ phase' = [phase EXCEPT ![c] = "done"]
  /\ Send([type |-> "Release", source |-> c, dest |-> "server"])
  /\ UNCHANGED owner

\* A second copy of the Release must not free the lock of the next owner.
OnRelease(m) ==
  /\ m.type = "Release"
  /\ owner = m.source
  /\ owner' = None
  /\ UNCHANGED <<phase, messages>>

Next ==
  \/ \E c \in Client : Ask(c) \/ Leave(c)
  \/ \E m \in messages : OnRequest(m) \/ OnGrant(m) \/ OnRelease(m)
====
