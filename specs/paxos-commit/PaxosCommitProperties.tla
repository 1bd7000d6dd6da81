----------------------- MODULE PaxosCommitProperties -----------------------
(***************************************************************************)
(* The guarantees of Paxos Commit: it refines TCommit, and it does not     *)
(* block, whichever nodes are down forever, as long as a majority of the   *)
(* acceptors and one leader are up.                                        *)
(***************************************************************************)
EXTENDS PaxosCommit

\* No participant commits while another one aborts.
ConsistentInv ==
    \A a, b \in RM : ~(phase[a] = "committed" /\ phase[b] = "aborted")

\* The client never learns a wrong outcome.
ClientOutcomeInv ==
    /\ answer = "committed" => \A rm \in RM : phase[rm] # "aborted"
    /\ answer = "aborted" => \A rm \in RM : phase[rm] # "committed"

\* Each instance of Paxos chooses one vote at most.
OneVoteInv == \A rm \in RM : ~(Chosen(rm, "prepared") /\ Chosen(rm, "aborted"))

\* "prepared" is chosen only for a participant that had prepared, and that has
\* not aborted of its own accord.
VoteValidityInv ==
    \A rm \in RM : Chosen(rm, "prepared") =>
        /\ phase[rm] # "working"
        /\ phase[rm] = "aborted" => [type |-> "Abort"] \in messages

\* A transaction aborts only if a participant has refused, or has timed out.
NontrivialInv ==
    [type |-> "Abort"] \in messages
        => \E rm \in RM :
            \/ [type |-> "Phase2a", rm |-> rm, ballot |-> 0, vote |-> "aborted"]
                \in messages
            \/ \E ballot \in Ballot :
                [type |-> "Phase1a", rm |-> rm, ballot |-> ballot] \in messages

\* An acceptor never revokes its promise or its accepted vote.
AcceptorProp ==
    [][\A acc \in Acceptor, rm \in RM :
        /\ promised'[acc][rm] >= promised[acc][rm]
        /\ accepted'[acc][rm].ballot >= accepted[acc][rm].ballot
      ]_<<promised, accepted>>

AtomicCommit == INSTANCE TCommit
RefinesTCommit == AtomicCommit!Spec

----------------------------------------------------------------------------
(***************************************************************************)
(* Liveness. No fairness is assumed for Gone: those nodes may stop at any  *)
(* step, which is how a crash looks to the others. A vote that never comes *)
(* is not waited for, because leaders begin ballots. No higher ballot      *)
(* preempts the last one, which models an eventual leader.                 *)
(***************************************************************************)
CONSTANT Gone      \* the participants and acceptors that may crash-stop

Fairness ==
    /\ \A rm \in RM \ Gone :
        /\ WF_vars(Prepare(rm) \/ Refuse(rm))
        /\ WF_vars(Commit(rm) \/ Abort(rm))
    /\ \A acc \in Acceptor \ Gone, rm \in RM, ballot \in Ballot :
        WF_vars(Promise(acc, rm, ballot)
                  \/ \E vote \in Vote : Accept(acc, rm, ballot, vote))
    /\ \A ballot \in Ballot \ {0} : WF_vars(Lead(ballot))
    /\ WF_vars(Decide)
    /\ WF_vars(LearnOutcome)

FairSpec == Spec /\ Fairness

\* Every participant that is up decides, whichever others are down.
EventuallyDecidedProp ==
    \A rm \in RM \ Gone : <>(phase[rm] \in {"committed", "aborted"})

EventuallyAnsweredProp == <>(answer # "none")

\* Expected to fail: the transaction can commit.
DebugCommitted == answer # "committed"

\* Expected to fail: it can commit after a leader has taken over an instance.
DebugCommitAfterTakeover ==
    ~(answer = "committed"
        /\ \E acc \in Acceptor, rm \in RM : accepted[acc][rm].ballot > 0)

============================================================================
