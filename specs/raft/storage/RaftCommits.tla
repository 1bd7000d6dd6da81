----------------------------- MODULE RaftCommits ----------------------------
(***************************************************************************)
(* Leader Completeness and State Machine Safety over all of a behaviour.   *)
(* The invariants of RaftProperties read the commit index, which a crash   *)
(* erases. Here a history variable keeps what any server has committed.    *)
(***************************************************************************)
EXTENDS RaftProperties

VARIABLE commits  \* each entry that was committed, its index, and in what term

Known ==
  UNION {{[index |-> i, entry |-> EntryAt(s, i), term |-> currentTerm[s]] :
            i \in snapshot[s].index + 1 .. commitIndex[s]} : s \in Server}

\* Only the earliest term of a commit matters.
IsNews(c) ==
  ~\E d \in commits : d.index = c.index /\ d.entry = c.entry /\ d.term <= c.term

Record == commits' = commits \cup {c \in Known' : IsNews(c)}

CommitsSpec == Init /\ commits = {} /\ [][Next /\ Record]_<<vars, commits>>

\* Configurations put these in the place of the two invariants.
LeadersHaveCommits ==
  \A s \in Server, c \in commits :
    role[s] = "Leader" /\ c.term <= currentTerm[s] =>
      /\ c.index <= LastIndex(s)
      /\ c.index > snapshot[s].index => EntryAt(s, c.index) = c.entry

CommitsAgree ==
  \A c, d \in commits : c.index = d.index => c.entry = d.entry
=============================================================================
