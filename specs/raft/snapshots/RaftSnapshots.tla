---------------------------- MODULE RaftSnapshots ---------------------------
(***************************************************************************)
(* Log compaction: paper, section 7. Each server takes its own snapshots.  *)
(* A follower that lacks entries which the leader has discarded is sent    *)
(* the leader's snapshot, here in one message. SnapshotTransfer has the    *)
(* chunks.                                                                 *)
(***************************************************************************)
EXTENDS RaftReplication

\* The machine after the entries up to `index`, and the log after them.
Compact(s, index) ==
  /\ snapshot' = [snapshot EXCEPT
       ![s] = [index |-> index, term |-> TermAt(s, index),
               machine |-> AppliedAll(snapshot[s].machine,
                 EntriesFrom(s, snapshot[s].index + 1, index))]]
  /\ log' = [log EXCEPT ![s] = EntriesFrom(s, index + 1, LastIndex(s))]

\* The server keeps working while its snapshot is written, so it may have
\* applied more since.
TakeSnapshot(s, index) ==
  /\ IsUp(s)
  /\ index \in snapshot[s].index + 1 .. Smaller(applied[s], MaxSnapshot)
  /\ Compact(s, index)
  /\ UNCHANGED <<electionVars, commitIndex, applied, machine, leaderVars,
                 messages, clientVars>>

InstallSnapshot(s, p) ==
  /\ role[s] = "Leader"
  /\ p # s
  /\ nextIndex[s][p] <= snapshot[s].index
  /\ Send([type |-> "InstallSnapshotRequest", source |-> s, dest |-> p,
           term |-> currentTerm[s], snapshot |-> snapshot[s]])
  /\ nextIndex' = [nextIndex EXCEPT ![s][p] = snapshot[s].index + 1]
  /\ UNCHANGED <<electionVars, logVars, matchIndex, round, reads, clientVars>>

\* Entries after the snapshot are retained if the log has its last entry.
Install(s, new) ==
  /\ snapshot' = [snapshot EXCEPT ![s] = new]
  /\ log' = [log EXCEPT
       ![s] = IF Matches(s, new.index, new.term)
              THEN EntriesFrom(s, new.index + 1, LastIndex(s))
              ELSE << >>]
  /\ commitIndex' = [commitIndex EXCEPT ![s] = new.index]
  /\ applied' = [applied EXCEPT ![s] = new.index]
  /\ machine' = [machine EXCEPT ![s] = new.machine]

HandleInstallSnapshotRequest(s, m) ==
  /\ m.dest = s
  /\ IsUp(s)
  /\ m.term = currentTerm[s] => role[s] # "Leader"
  /\ IF m.term < currentTerm[s] THEN UNCHANGED <<electionVars, leaderVars>>
     ELSE Follow(s, m.term, VoteIn(s, m.term), m.source)
  /\ IF m.term < currentTerm[s] \/ m.snapshot.index <= commitIndex[s]
     THEN UNCHANGED logVars
     ELSE Install(s, m.snapshot)
  /\ Send([type |-> "InstallSnapshotResponse", source |-> s,
           dest |-> m.source, term |-> Larger(currentTerm[s], m.term),
           matchIndex |->
             IF m.term < currentTerm[s] THEN 0 ELSE m.snapshot.index])
  /\ UNCHANGED clientVars

HandleInstallSnapshotResponse(s, m) ==
  /\ m.dest = s
  /\ IsUp(s)
  /\ \/ /\ m.term > currentTerm[s]
        /\ Follow(s, m.term, Nil, Nil)
     \/ /\ m.term = currentTerm[s]
        /\ role[s] = "Leader"
        /\ matchIndex' = [matchIndex EXCEPT
             ![s][m.source] = Larger(@, m.matchIndex)]
        /\ nextIndex' = [nextIndex EXCEPT
             ![s][m.source] = Larger(@, m.matchIndex + 1)]
        /\ UNCHANGED <<electionVars, round, reads>>
  /\ UNCHANGED <<logVars, messages, clientVars>>
=============================================================================
