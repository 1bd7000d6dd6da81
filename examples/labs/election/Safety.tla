---- MODULE Safety ----
EXTENDS Naturals, Sequences, FiniteSets

Server == {"s1", "s2", "s3"}

VARIABLES
  term,  \* term[s]: the latest term that server s has seen
  role   \* role[s]: "follower", "candidate" or "leader"

Safe ==
  TRUE  \* Replace this line.
====
