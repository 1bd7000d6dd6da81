---- MODULE Safety ----
EXTENDS Naturals, Sequences, FiniteSets

Client == {"alice", "bob", "carol"}

VARIABLE phase  \* phase[c]: "idle", "waiting" or "holding"

Safe ==
  TRUE  \* Replace this line.
====
