---- MODULE Safety ----
EXTENDS Naturals, Sequences, FiniteSets

Server == {"s1", "s2", "s3"}

VARIABLES
  term,  \* term[s]: the latest term that server s has seen
  role   \* role[s]: "follower", "candidate" or "leader"

Safe ==
  \A s, t \in Server :
    role[s] = "leader" /\ role[t] = "leader" /\ term[s] = term[t] => s = t
====
