---- MODULE Safety ----
EXTENDS Naturals, Sequences, FiniteSets

Database == {"db1", "db2"}

VARIABLES
  status,  \* status[d]: "working", "prepared", "committed" or "aborted"
  answer   \* what the coordinator has said: "none", "committed" or "aborted"

Safe ==
  TRUE  \* Replace this line.
====
