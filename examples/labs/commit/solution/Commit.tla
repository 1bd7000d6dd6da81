---- MODULE Commit ----
\* The node "coordinator", and two databases.
EXTENDS Network

Database == {"db1", "db2"}

VARIABLES
  status,  \* status[d]: "working", "prepared", "committed" or "aborted"
  answer,  \* what the coordinator has said: "none", "committed" or "aborted"
  phase,   \* at the coordinator: "Idle", "Prepare", "Commit" or "Abort"
  heard    \* at the coordinator: the databases that have replied in this phase

Init ==
  /\ status = [d \in Database |-> "working"]
  /\ answer = "none"
  /\ phase = "Idle"
  /\ heard = {}
  /\ messages = {}

\* A database that has not prepared loses its work.
Abort(d) ==
  /\ status[d] = "working"
  /\ status' = [status EXCEPT ![d] = "aborted"]
  /\ UNCHANGED <<answer, phase, heard, messages>>

\* The database enters a status unless its own is final, and replies.
Serve(m, new, reply) ==
  /\ status' = IF status[m.dest] \in {"committed", "aborted"} THEN status
               ELSE [status EXCEPT ![m.dest] = new]
  /\ Send([type |-> reply, source |-> m.dest, dest |-> m.source])
  /\ UNCHANGED <<answer, phase, heard>>

OnPrepare(m) ==
  /\ m.type = "Prepare"
  /\ Serve(m, "prepared", IF status[m.dest] = "aborted" THEN "No" ELSE "Yes")

OnCommit(m) == m.type = "Commit" /\ Serve(m, "committed", "Done")
OnAbort(m) == m.type = "Abort" /\ Serve(m, "aborted", "Done")

Announce(new) ==
  /\ phase' = new
  /\ heard' = {}
  /\ SendAll([type : {new}, source : {"coordinator"}, dest : Database])
  /\ UNCHANGED <<status, answer>>

Hear(set) == heard' = set /\ UNCHANGED <<status, answer, phase, messages>>

Call == phase = "Idle" /\ Announce("Prepare")

OnYes(m) ==
  /\ m.type = "Yes" /\ phase = "Prepare"
  /\ IF heard \cup {m.source} = Database THEN Announce("Commit")
     ELSE Hear(heard \cup {m.source})

OnNo(m) == m.type = "No" /\ phase = "Prepare" /\ Announce("Abort")
OnDone(m) == m.type = "Done" /\ Hear(heard \cup {m.source})

Answer ==
  /\ phase \in {"Commit", "Abort"}
  /\ answer' = IF phase = "Commit" THEN "committed" ELSE "aborted"
  /\ UNCHANGED <<status, phase, heard, messages>>

\* The coordinator has its phase on disk, and forgets the replies.
Crash == Hear({})

Next ==
  \/ Call \/ Answer \/ Crash
  \/ \E d \in Database : Abort(d)
  \/ \E m \in messages :
       \/ OnPrepare(m) \/ OnCommit(m) \/ OnAbort(m)
       \/ OnYes(m) \/ OnNo(m) \/ OnDone(m)
====
