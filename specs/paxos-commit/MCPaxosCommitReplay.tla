------------------------ MODULE MCPaxosCommitReplay ------------------------
(***************************************************************************)
(* The fairness that the implementation provides.  FairSpec completes      *)
(* every ballot, but a leader of the implementation stops once it knows    *)
(* the decision.  So progress is owed only while a participant is in       *)
(* doubt.  MCPaxosCommitReplayLiveness.cfg shows that this is enough.      *)
(***************************************************************************)
EXTENDS MCPaxosCommit

IsInDoubt == \E rm \in RM : phase[rm] = "prepared"

Resolve ==
    \/ Lead(MaxBallot)
    \/ \E acc \in Acceptor, rm \in RM :
        \/ Promise(acc, rm, MaxBallot)
        \/ \E vote \in Vote : Accept(acc, rm, MaxBallot, vote)
    \/ Decide
    \/ \E rm \in RM : Commit(rm) \/ Abort(rm)

InDoubtSpec == Spec /\ WF_vars(IsInDoubt /\ Resolve)

\* Paxos Commit is non-blocking: no participant stays in doubt.
NonBlockingProp == IsInDoubt ~> ~IsInDoubt

============================================================================
