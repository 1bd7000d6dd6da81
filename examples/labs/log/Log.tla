---- MODULE Log ----
EXTENDS Network
CONSTANT Operation

Server == {"s1", "s2", "s3"}

VARIABLES
  term, role, votedFor,  \* as in the election
  log,    \* log[s]: a sequence of records with the fields term and operation
  commit  \* commit[s]: how many of them s knows to be committed

Init ==
  /\ term = [s \in Server |-> 0]
  /\ role = [s \in Server |-> "follower"]
  /\ votedFor = [s \in Server |-> None]
  /\ log = [s \in Server |-> <<>>]
  /\ commit = [s \in Server |-> 0]
  /\ messages = {}

Enter(s, t, new, vote) ==
  /\ term' = [term EXCEPT ![s] = t]
  /\ role' = [role EXCEPT ![s] = new]
  /\ votedFor' = [votedFor EXCEPT ![s] = vote]

Suspect(s) ==
  /\ Enter(s, term[s] + 1, "candidate", s)
  /\ SendAll({[type |-> "Request", source |-> s, dest |-> other,
               term |-> term[s] + 1] : other \in Server \ {s}})
  /\ UNCHANGED <<log, commit>>

OnRequest(m) ==
  /\ m.type = "Request" /\ m.term > term[m.dest]
  /\ Enter(m.dest, m.term, "follower", m.source)
  /\ Send([type |-> "Vote", source |-> m.dest, dest |-> m.source,
           term |-> m.term])
  /\ UNCHANGED <<log, commit>>

OnVote(m) ==
  /\ m.type = "Vote" /\ role[m.dest] = "candidate" /\ m.term = term[m.dest]
  /\ Enter(m.dest, m.term, "leader", m.dest)
  /\ UNCHANGED <<log, commit, messages>>

Next ==
  \/ \E s \in Server : Suspect(s)
  \/ \E m \in messages : OnRequest(m) \/ OnVote(m)
====
