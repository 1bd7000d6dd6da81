---- MODULE Safety ----
EXTENDS Naturals, Sequences, FiniteSets

Server == {"s1", "s2", "s3"}

VARIABLES
  log,    \* log[s]: the sequence of the entries that server s has
  commit  \* commit[s]: how many of them it takes for committed

Safe ==
  TRUE  \* Replace this line.
====
