---- MODULE Election ----
EXTENDS Network

Server == {"s1", "s2", "s3"}

VARIABLES
  term,     \* term[s]: the latest term that server s has seen
  role,     \* role[s]: "follower", "candidate" or "leader"
  votedFor  \* votedFor[s]: the server that has its vote in that term, or None

Init ==
  /\ term = [s \in Server |-> 0]
  /\ role = [s \in Server |-> "follower"]
  /\ votedFor = [s \in Server |-> None]
  /\ messages = {}

\* Server s suspects that there is no leader, and stands in the next term.
Suspect(s) ==
  /\ term' = [term EXCEPT ![s] = term[s] + 1]
  /\ role' = [role EXCEPT ![s] = "candidate"]
  /\ votedFor' = [votedFor EXCEPT ![s] = s]
  /\ SendAll({[type |-> "Request", source |-> s, dest |-> other,
               term |-> term[s] + 1] : other \in Server \ {s}})

\* A server votes when it enters a term, so it has no vote left in its own.
OnRequest(m) ==
  /\ m.type = "Request"
  /\ m.term > term[m.dest]
  /\ term' = [term EXCEPT ![m.dest] = m.term]
  /\ role' = [role EXCEPT ![m.dest] = "follower"]
  /\ votedFor' = [votedFor EXCEPT ![m.dest] = m.source]
  /\ Send([type |-> "Vote", source |-> m.dest, dest |-> m.source,
           term |-> m.term])

\* With the candidate's own vote, this makes two of three.
OnVote(m) ==
  /\ m.type = "Vote"
  /\ role[m.dest] = "candidate"
  /\ m.term = term[m.dest]
  /\ role' = [role EXCEPT ![m.dest] = "leader"]
  /\ UNCHANGED <<term, votedFor, messages>>

Next ==
  \/ \E s \in Server : Suspect(s)
  \/ \E m \in messages : OnRequest(m) \/ OnVote(m)
====
