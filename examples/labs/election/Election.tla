---- MODULE Election ----
EXTENDS Network

Server == {"s1", "s2", "s3"}

VARIABLES
  term,  \* term[s]: the latest term that server s has seen
  role   \* role[s]: "follower", "candidate" or "leader"

Init ==
  /\ term = [s \in Server |-> 0]
  /\ role = [s \in Server |-> "follower"]
  /\ messages = {}

Next ==
  UNCHANGED <<term, role, messages>>  \* Replace this line.
====
