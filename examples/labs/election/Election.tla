---- MODULE Election ----
\* The server s1. Any request may arrive at any time, also twice.
EXTENDS Naturals

VARIABLES term, role, votedFor

Init == term = 0 /\ role = "follower" /\ votedFor = "none"

Suspect ==
  /\ term < 3
  /\ term' = term + 1
  /\ role' = "candidate"
  /\ votedFor' = "s1"

Win ==
  /\ role = "candidate"
  /\ role' = "leader"
  /\ UNCHANGED <<term, votedFor>>

\* The server gives its vote of term t to a candidate.
Grant(candidate, t) ==
  /\ UNCHANGED <<term, role, votedFor>>  \* Replace this line.

Next ==
  \/ Suspect
  \/ Win
  \/ \E candidate \in {"s2", "s3"}, t \in 1..3 : Grant(candidate, t)
====
