---- MODULE Safety ----
EXTENDS Naturals, Sequences, FiniteSets

Server == {"s1", "s2", "s3"}

VARIABLES
  log,    \* log[s]: the sequence of the entries that server s has
  commit  \* commit[s]: how many of them it takes for committed

Safe ==
  /\ \A s \in Server : commit[s] <= Len(log[s])
  /\ \A s, t \in Server :
       \A i \in 1..commit[s] : i <= commit[t] => log[s][i] = log[t][i]
====
