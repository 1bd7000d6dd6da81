---------------------- MODULE TwoPhaseCommitProperties ----------------------
(***************************************************************************)
(* The guarantees and limits of two-phase commit: the properties of        *)
(* TwoPhaseCommit.tla, its fairness, and its refinement of TCommit.tla.    *)
(* Nothing here takes a step.                                              *)
(***************************************************************************)
EXTENDS TwoPhaseCommit

----------------------------------------------------------------------------
(***************************************************************************)
(* Safety.                                                                 *)
(***************************************************************************)

\* The phase of a node, or the one in which it will recover. A crash does not
\* revoke a vote or a decision that is in the log.
StablePhase(node) ==
    IF phase[node] = "down" THEN Recovered(node) ELSE phase[node]

HasWritten(node, record) ==
    \E i \in 1..Len(log[node]) : log[node][i] = record

\* No participant commits while another one aborts.
ConsistentInv ==
    \A a, b \in RM :
        ~(StablePhase(a) = "committed" /\ StablePhase(b) = "aborted")

\* No node commits, or learns of a commit, unless all had prepared.
CommitOnlyIfAllPreparedInv ==
    (\E node \in Node :
        StablePhase(node) = "committed" \/ DecisionSent(node, "committed"))
        => \A rm \in RM :
            IF rm \in Reader THEN Sent("ReadOnly", rm, TM)
                            ELSE HasWritten(rm, "prepared")

\* An announced commit is never aborted.  An announced abort binds as soon as
\* the client has taken it; before that it may be a stale presumption.
ClientOutcomeInv ==
    /\ StablePhase(Client) = "committed" \/ DecisionSent(Client, "committed")
        => /\ StablePhase(Client) # "aborted"
           /\ \A rm \in RM : StablePhase(rm) # "aborted"
    /\ StablePhase(Client) = "aborted"
        => \A rm \in RM : StablePhase(rm) # "committed"

\* When the coordinator has forgotten a commit, every party has logged it: a
\* late inquiry may get the wrong answer, but no node acts on it.
ForgetSafeInv ==
    HasWritten(TM, "committed") /\ StablePhase(TM) # "committed"
        => \A party \in Party \ Reader : Durable(party) = "committed"

\* Votes, commits and acknowledgements are durable before they are sent.
WriteAheadInv ==
    /\ \A rm \in RM : Sent("Yes", rm, TM) => HasWritten(rm, "prepared")
    /\ \A party \in Party :
        /\ Sent("Commit", TM, party) => HasWritten(TM, "committed")
        /\ Sent("Ack", party, TM) => HasWritten(party, "committed")

\* A reader writes nothing, and there is no second phase for it: it receives no
\* decision.
ReadersLeaveInv ==
    \A rm \in Reader :
        Len(log[rm]) = 1 /\ ~Sent("Commit", TM, rm) /\ ~Sent("Ack", rm, TM)

\* A participant in doubt decides only when it receives the decision: this is
\* why two-phase commit blocks.
NoUnilateralProp ==
    [][\A rm \in RM :
        phase[rm] = "prepared" /\ phase'[rm] \in Decision
            => DecisionSent(rm, phase'[rm])]_vars

----------------------------------------------------------------------------
(***************************************************************************)
(* Liveness.  Every step except a retransmission makes progress, so weak   *)
(* fairness of each node is enough.  That includes aborting, since         *)
(* timeouts are finite.  Client requests and crashes have no fairness.     *)
(***************************************************************************)
NodeFairness ==
    /\ WF_vars(ClientNext)
    /\ WF_vars(CoordinatorNext)
    /\ \A rm \in RM : WF_vars(ParticipantNext(rm))
    /\ \A node \in Party : WF_vars(Recover(node))

Fairness == NodeFairness /\ WF_vars(Recover(TM))

FairSpec == Spec /\ Fairness

\* A coordinator that crashes stays down forever.
BlockingSpec == Spec /\ NodeFairness

\* Every participant decides.  True of FairSpec, and false of BlockingSpec.
EventuallyDecidedProp ==
    <>[](\A rm \in RM :
            \/ phase[rm] \in Decision
            \/ rm \in Reader /\ phase[rm] \in {"left", "forgotten"})

\* A client that has requested the commit eventually learns the decision.
EventuallyAnsweredProp ==
    Sent("Request", Client, TM) ~> phase[Client] \in Decision

\* If nothing fails and nothing times out, a transaction that all agree to
\* commits. So it holds with NoTimeouts and without crashes.
NontrivialProp ==
    Sent("Request", Client, TM) ~>
        phase[Client] = "committed" \/ \E rm \in RM : Sent("No", rm, TM)

\* No transaction is remembered forever.
EventuallyForgottenProp == <>[](phase[TM] = "forgotten")

----------------------------------------------------------------------------
(***************************************************************************)
(* Refinement: the participants are those of TCommit, and the client's     *)
(* durable knowledge is the answer. By its vote a reader agrees, and       *)
(* TCommit sees no later step of it.                                       *)
(***************************************************************************)
TCommit == INSTANCE TCommit WITH
    phase  <- [rm \in RM |->
                 CASE Sent("ReadOnly", rm, TM) -> "prepared"
                   [] StablePhase(rm) \in {"reading", "left"} -> "working"
                   [] StablePhase(rm) = "forgotten" -> "aborted"
                   [] OTHER -> StablePhase(rm)],
    answer <- IF StablePhase(Client) = "waiting" THEN "none"
              ELSE StablePhase(Client)

RefinesTCommit == TCommit!Spec

----------------------------------------------------------------------------
(***************************************************************************)
(* Expected to fail: each shows that something can happen.                 *)
(***************************************************************************)

\* A commit is executed, acknowledged by everyone, and forgotten.
DebugForgotten == ~HasWritten(TM, "forgotten")

\* The blocking witness: the coordinator is down, all others are in doubt.
DebugBlocked ==
    ~(phase[TM] = "down" /\ \A rm \in RM : phase[rm] = "prepared")

\* A participant learns of a commit from a peer while the coordinator is down.
DebugCooperativeTermination ==
    ~(/\ phase[TM] = "down"
      /\ \E rm \in RM :
            /\ phase[rm] = "committed" /\ ~Sent("Commit", TM, rm))

\* A participant receives an abort after it has committed, from a coordinator
\* that has forgotten: harmless, as long as it is ignored.
DebugStalePresumption ==
    ~(\E rm \in RM : phase[rm] = "committed" /\ DecisionSent(rm, "aborted"))

============================================================================
