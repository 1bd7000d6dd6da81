---- MODULE Commit ----
\* The coordinator. Any vote may arrive at any time, also twice.
EXTENDS Naturals, FiniteSets

Database == {"db1", "db2"}

VARIABLES
  phase,  \* "Prepare", "Commit" or "Abort"
  heard   \* the databases that have replied in this phase

Init == phase = "Prepare" /\ heard = {}

\* A vote against arrives.
No(source) ==
  /\ phase = "Prepare"
  /\ phase' = "Abort"
  /\ heard' = {}

\* A vote in favour arrives.
Yes(source) ==
  /\ UNCHANGED <<phase, heard>>  \* Replace this line.

Next == \E source \in Database : Yes(source) \/ No(source)
====
