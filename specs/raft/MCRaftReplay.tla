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
