--------------------------- MODULE MCPaxosCommit ---------------------------
(***************************************************************************)
(* For the models in MCPaxosCommit*.cfg: symmetry, and the bugs that the   *)
(* MCPaxosCommitBroken*.cfg put in place of a definition.                  *)
(***************************************************************************)
EXTENDS PaxosCommitProperties, TLC

Acceptors == Permutations(Acceptor)
All == Permutations(RM) \cup Permutations(Acceptor)

\* The leader ignores the accepted votes.
SafeIgnoringAccepted(promises) == "aborted"

\* Takes the vote of the lowest ballot, or of none.
SafeOfLowestBallot(promises) ==
    LET bottom == CHOOSE m \in promises :
                     \A other \in promises :
                        m.last.ballot <= other.last.ballot
    IN  IF bottom.last = None THEN "aborted" ELSE bottom.last.vote

\* A leader that finds no vote proposes "prepared".
SafeDefaultPrepared(promises) ==
    LET top == CHOOSE m \in promises :
                  \A other \in promises : other.last.ballot <= m.last.ballot
    IN  IF top.last = None THEN "prepared" ELSE top.last.vote

\* Two quorums need not intersect.
MajorityTooSmall == {Q \in SUBSET Acceptor : Cardinality(Q) = 1}

\* An acceptor that takes part in a ballot below its promise.
AcceptBelowPromise(acc, rm, ballot, vote) ==
    /\ [type |-> "Phase2a", rm |-> rm, ballot |-> ballot, vote |-> vote]
        \in messages
    /\ accepted[acc][rm].ballot < ballot
    /\ accepted' =
        [accepted EXCEPT ![acc][rm] = [ballot |-> ballot, vote |-> vote]]
    /\ Send([type |-> "Phase2b", source |-> acc, rm |-> rm, ballot |-> ballot,
             vote |-> vote])
    /\ promised' = [promised EXCEPT ![acc][rm] = ballot]
    /\ UNCHANGED <<phase, answer>>

\* An acceptor that has its promise in memory only, and then crashes.
PromiseVolatile(acc, rm, ballot) ==
    /\ [type |-> "Phase1a", rm |-> rm, ballot |-> ballot] \in messages
    /\ promised[acc][rm] < ballot
    /\ promised' = [promised EXCEPT ![acc][rm] = 0]
    /\ Send([type |-> "Phase1b", source |-> acc, rm |-> rm, ballot |-> ballot,
             last |-> accepted[acc][rm]])
    /\ UNCHANGED <<phase, answer, accepted>>

\* A leader that has forgotten that it has proposed in its ballot.
ProposeAgain(ballot, rm) ==
    /\ \E Q \in Majority :
        LET heard == {m \in Promises(ballot, rm) : m.source \in Q}
        IN  /\ {m.source : m \in heard} = Q
            /\ Send([type |-> "Phase2a", rm |-> rm, ballot |-> ballot,
                     vote |-> Safe(heard)])
    /\ UNCHANGED <<phase, answer, promised, accepted>>

\* The vote is sent, and the work is lost.
PrepareUnlogged(rm) ==
    /\ phase[rm] = "working"
    /\ CastVote(rm, "prepared")
    /\ UNCHANGED <<phase, answer, promised, accepted>>

\* A leader commits without the vote of one participant.
DecideCommitEarly ==
    /\ [type |-> "Commit"] \notin messages
    /\ \E absent \in RM : \A rm \in RM \ {absent} : Chosen(rm, "prepared")
    /\ Send([type |-> "Commit"])
    /\ UNCHANGED <<phase, answer, promised, accepted>>

\* The leader aborts although all are prepared, which no other property forbids.
AbortAlthoughPrepared ==
    /\ [type |-> "Abort"] \notin messages
    /\ \A rm \in RM : Chosen(rm, "prepared")
    /\ Send([type |-> "Abort"])
    /\ UNCHANGED <<phase, answer, promised, accepted>>

\* The leader aborts because a vote is late, without a ballot.
DecideAbortOnTimeout ==
    /\ [type |-> "Abort"] \notin messages
    /\ \E rm \in RM : ~Chosen(rm, "prepared")
    /\ Send([type |-> "Abort"])
    /\ UNCHANGED <<phase, answer, promised, accepted>>

\* A prepared participant aborts unilaterally.
RefuseAfterPrepare(rm) ==
    /\ phase[rm] \in {"working", "prepared"}
    /\ phase' = [phase EXCEPT ![rm] = "aborted"]
    /\ CastVote(rm, "aborted")
    /\ UNCHANGED <<answer, promised, accepted>>

\* A participant rolls back, and votes "prepared".
RefuseVotingPrepared(rm) ==
    /\ phase[rm] = "working"
    /\ phase' = [phase EXCEPT ![rm] = "aborted"]
    /\ CastVote(rm, "prepared")
    /\ UNCHANGED <<answer, promised, accepted>>

============================================================================
