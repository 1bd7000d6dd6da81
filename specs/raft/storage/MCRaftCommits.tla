---------------------------- MODULE MCRaftCommits ---------------------------
(***************************************************************************)
(* The bounds of MCRaft for Raft with the history of its commits.          *)
(***************************************************************************)
EXTENDS MCRaft, RaftCommits

\* As in figure 8, s1 crashes for good as soon as it has committed an entry.
CrashesAfterCommit ==
  role'[s1] = "Crashed" <=> commitIndex[s1] > 0 \/ role[s1] = "Crashed"

\* Each term has a leader before the next one begins, and term 4 follows the
\* crash.
AsInFigure8 ==
  /\ Len(log[s1]) = 0 => currentTerm'[s2] < 2
  /\ Len(log[s2]) = 0 => currentTerm'[s1] < 3
  /\ role[s1] # "Crashed" => currentTerm'[s2] < 4
=============================================================================
