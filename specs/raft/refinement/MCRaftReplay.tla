---------------------------- MODULE MCRaftReplay ----------------------------
(***************************************************************************)
(* For MCRaftReplay.cfg, against which generated histories are checked.    *)
(* It is never searched.                                                   *)
(***************************************************************************)
EXTENDS MCRaft

\* The operations of models/raft/workload.ts. To write Nil is to delete.
WithDeletes ==
  [client \in Client |->
    AllOperations[client] \cup [type : {"put"}, key : Key, value : {Nil}]]

\* Leader Completeness over a whole run. A crash erases a commit index, but
\* not the messages that have announced it.
LeadersHaveCommits ==
  \A s \in Server :
    role[s] = "Leader" =>
      /\ \A p \in Server :
           currentTerm[p] <= currentTerm[s] =>
             commitIndex[p] <= LastIndex(s) /\ Agree(s, p, commitIndex[p])
      /\ \A m \in OfType("AppendEntriesRequest") :
           m.term < currentTerm[s] =>
             /\ m.leaderCommit <= LastIndex(s)
             /\ m.prevLogIndex <= m.leaderCommit
                  => Matches(s, m.prevLogIndex, m.prevLogTerm)

\* The index and term of each entry that a server knows to be committed, or
\* that a leader has ever announced as committed.
Commits ==
  LET KnownTo(s) ==
        {<<i, TermAt(s, i)>> : i \in snapshot[s].index .. commitIndex[s]}
      SentIn(m) ==
        {<<m.prevLogIndex, m.prevLogTerm>>} \cup
          {<<m.prevLogIndex + i, m.entries[i].term>> : i \in DOMAIN m.entries}
  IN  UNION {KnownTo(s) : s \in Server} \cup
        UNION {{c \in SentIn(m) : c[1] <= m.leaderCommit} :
                 m \in OfType("AppendEntriesRequest")}

\* State Machine Safety over a whole run: an index has one committed entry.
CommitsAgree ==
  /\ LET all == Commits IN Cardinality({c[1] : c \in all}) = Cardinality(all)
  /\ \A s, p \in Server :
       /\ Agree(s, p, Smaller(commitIndex[s], commitIndex[p]))
       /\ applied[s] = applied[p] => machine[s] = machine[p]
  /\ \A s \in Server :
       machine[s] = AppliedAll(snapshot[s].machine,
         EntriesFrom(s, snapshot[s].index + 1, applied[s]))

\* The actions that must not be enabled when the code is at rest.
Fairness ==
  \A s \in Server :
    /\ WF_vars(StartElection(s) \/ BecomeLeader(s))
    /\ WF_vars(AdvanceCommit(s) \/ Apply(s))
    /\ WF_vars(\E r \in reads[s] : AnswerRead(s, r))
    /\ \A p \in Server :
         WF_vars(AppendEntries(s, p, LastIndex(s)) \/ InstallSnapshot(s, p))

FairSpec == Spec /\ Fairness
=============================================================================
