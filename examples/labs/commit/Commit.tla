---- MODULE Commit ----
\* The node "coordinator", and two databases.
EXTENDS Network

Database == {"db1", "db2"}

VARIABLES
  status,  \* status[d]: "working", "prepared", "committed" or "aborted"
  answer   \* what the coordinator has said: "none", "committed" or "aborted"

Init ==
  /\ status = [d \in Database |-> "working"]
  /\ answer = "none"
  /\ messages = {}

\* A database that has not prepared loses its work.
Abort(d) ==
  /\ status[d] = "working"
  /\ status' = [status EXCEPT ![d] = "aborted"]
  /\ UNCHANGED <<answer, messages>>

Next ==
  \/ \E d \in Database : Abort(d)
====
