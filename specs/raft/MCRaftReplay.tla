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
