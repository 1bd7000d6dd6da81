-------------------------- MODULE RaftReplication --------------------------
(***************************************************************************)
(* Log replication with conflict hints: paper, section 5.3; the commit     *)
(* rule: section 5.4.2. A leader pipelines its requests (thesis, section   *)
(* 10.2.2), and moves nextIndex back after a rejection. On a first         *)
(* reading, take snapshot[s].index as 0.                                   *)
(***************************************************************************)
EXTENDS RaftElection

(***************************************************************************)
(* The leader's side.                                                      *)
(***************************************************************************)
\* Sends p the entries up to `last`; none at all is a heartbeat. The number
\* of the last read that s has accepted goes with it: see ReadRequest.
AppendEntries(s, p, last) ==
  /\ role[s] = "Leader"
  /\ p # s
  /\ nextIndex[s][p] > snapshot[s].index
  /\ last \in nextIndex[s][p] - 1 .. LastIndex(s)
  /\ LET previous == nextIndex[s][p] - 1
     IN  Send([type |-> "AppendEntriesRequest", source |-> s, dest |-> p,
               term |-> currentTerm[s],
               prevLogIndex |-> previous,
               prevLogTerm |-> TermAt(s, previous),
               entries |-> EntriesFrom(s, previous + 1, last),
               leaderCommit |-> commitIndex[s],
               round |-> round[s]])
  /\ nextIndex' = [nextIndex EXCEPT ![s][p] = last + 1]
  /\ UNCHANGED <<electionVars, logVars, matchIndex, round, reads, clientVars>>

\* The conflict hint: the last index up to `index` whose term is at most
\* `term`. It is 0 if the snapshot covers it.
FindConflictByTerm(s, index, term) ==
  Max({0} \cup
    {i \in snapshot[s].index .. Smaller(index, LastIndex(s)) :
       TermAt(s, i) <= term})

\* A response in the leader's term confirms the reads that were accepted before
\* its request was sent.
Confirmed(s, m) ==
  {IF r.round <= m.round THEN [r EXCEPT !.acks = @ \cup {m.source}] ELSE r :
     r \in reads[s]}

HandleAppendEntriesResponse(s, m) ==
  /\ m.dest = s
  /\ IsUp(s)
  /\ \/ /\ m.term > currentTerm[s]
        /\ Follow(s, m.term, Nil, Nil)
     \/ /\ m.term = currentTerm[s]
        /\ role[s] = "Leader"
        /\ IF m.success
           THEN /\ matchIndex' = [matchIndex EXCEPT
                     ![s][m.source] = Larger(@, m.matchIndex)]
                /\ nextIndex' = [nextIndex EXCEPT
                     ![s][m.source] = Larger(@, m.matchIndex + 1)]
           ELSE \* A stale rejection never goes below matchIndex.
                /\ nextIndex' = [nextIndex EXCEPT
                     ![s][m.source] =
                       IF m.prevLogIndex >= @ THEN @
                       ELSE Larger(matchIndex[s][m.source],
                         FindConflictByTerm(s, m.hintIndex, m.hintTerm)) + 1]
                /\ UNCHANGED matchIndex
        /\ reads' = [reads EXCEPT ![s] = Confirmed(s, m)]
        /\ UNCHANGED <<electionVars, round>>
  /\ UNCHANGED <<logVars, messages, clientVars>>

\* Only entries of the leader's own term are committed by counting replicas;
\* those before them are committed with them (figure 8 of the paper).
Replicated(s) ==
  {i \in snapshot[s].index + 1 .. LastIndex(s) :
     /\ TermAt(s, i) = currentTerm[s]
     /\ IsQuorum({s} \cup {p \in Others(s) : matchIndex[s][p] >= i})}

AdvanceCommit(s) ==
  /\ role[s] = "Leader"
  /\ \E i \in Replicated(s) : i > commitIndex[s]
  /\ commitIndex' = [commitIndex EXCEPT ![s] = Max(Replicated(s))]
  /\ UNCHANGED <<electionVars, log, snapshot, applied, machine, leaderVars,
                 messages, clientVars>>

(***************************************************************************)
(* The follower's side.                                                    *)
(***************************************************************************)
\* s has the leader's entry at `index`. Entries in a snapshot are committed, so
\* they always match.
Matches(s, index, term) ==
  IF index <= snapshot[s].index THEN TRUE
  ELSE index <= LastIndex(s) /\ TermAt(s, index) = term

\* The log of s with the entries of m. Only conflicting entries are deleted: m
\* may be stale, and later entries may have been committed since.
Merged(s, m) ==
  LET IndexOf(n) == m.prevLogIndex + n
      isNew(n) ==
        /\ IndexOf(n) > snapshot[s].index
        /\ ~Matches(s, IndexOf(n), m.entries[n].term)
      added == {n \in DOMAIN m.entries : isNew(n)}
      first == CHOOSE n \in added : \A k \in added : n <= k
  IN  IF added = {} THEN log[s]
      ELSE EntriesFrom(s, snapshot[s].index + 1, IndexOf(first) - 1)
             \o SubSeq(m.entries, first, Len(m.entries))

AppendEntriesResponse(s, m, term, success, matched, hint) ==
  [type |-> "AppendEntriesResponse", source |-> s, dest |-> m.source,
   term |-> term, success |-> success, prevLogIndex |-> m.prevLogIndex,
   matchIndex |-> matched, hintIndex |-> hint,
   hintTerm |-> IF hint = 0 THEN 0 ELSE TermAt(s, hint), round |-> m.round]

\* The sender's term is over. It may lead again by now, with new rounds, so
\* the refusal must not carry the old round.
RefuseAppendEntries(s, m) ==
  /\ m.term < currentTerm[s]
  /\ Send(AppendEntriesResponse(s, [m EXCEPT !.round = 0], currentTerm[s],
                                FALSE, 0, 0))
  /\ UNCHANGED <<electionVars, leaderVars, logVars>>

AcceptAppendEntries(s, m) ==
  LET last == m.prevLogIndex + Len(m.entries)
  IN  /\ m.term >= currentTerm[s]
      /\ Follow(s, m.term, VoteIn(s, m.term), m.source)
      /\ IF Matches(s, m.prevLogIndex, m.prevLogTerm)
         THEN /\ log' = [log EXCEPT ![s] = Merged(s, m)]
              /\ commitIndex' = [commitIndex EXCEPT
                   ![s] = Larger(@, Smaller(m.leaderCommit, last))]
              /\ Send(AppendEntriesResponse(s, m, m.term, TRUE, last, 0))
         ELSE /\ Send(AppendEntriesResponse(s, m, m.term, FALSE, 0,
                        FindConflictByTerm(s, m.prevLogIndex, m.prevLogTerm)))
              /\ UNCHANGED <<log, commitIndex>>
      /\ UNCHANGED <<snapshot, applied, machine>>

HandleAppendEntriesRequest(s, m) ==
  /\ m.dest = s
  /\ IsUp(s)
  /\ m.term = currentTerm[s] => role[s] # "Leader"
  /\ RefuseAppendEntries(s, m) \/ AcceptAppendEntries(s, m)
  /\ UNCHANGED clientVars
=============================================================================
