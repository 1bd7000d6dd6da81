---------------------------- MODULE MCMultiPaxos ----------------------------
(***************************************************************************)
(* For the configurations MCMultiPaxos*.cfg: bounds, reachability checks,  *)
(* and the bugs that replace a definition.                                 *)
(***************************************************************************)
EXTENDS MultiPaxos

\* Expected to fail: a new leader can find a gap, and fill it with a no-op.
DebugNoNoop == \A s \in Server : \A v \in votes[s] : v.command # Noop

\* A new leader ignores the reported votes.
RecoveredNothing(b, Q) == {}

\* A new leader takes the lowest reported ballot.
LatestLowest(reported) ==
  (CHOOSE v \in reported : \A w \in reported : v.ballot <= w.ballot).command

\* An acceptor ignores its promise.
MayAcceptAlways(s, b) == TRUE

\* A follower applies its own vote of any ballot, once the slot is chosen.
LearnOwnVote(s) ==
  /\ \E t \in Server, v \in votes[s] :
       /\ Len(log[t]) > Len(log[s])
       /\ v.slot = Len(log[s]) + 1
       /\ log' = [log EXCEPT ![s] = Append(@, v.command)]
  /\ UNCHANGED <<submitted, begun, promised, votes>>

\* The leader takes its own vote for a quorum.
CommitAlone(s) ==
  /\ IsLeader(s)
  /\ \E v \in Proposals(promised[s]) :
       /\ v.slot = Len(log[s]) + 1
       /\ log' = [log EXCEPT ![s] = Append(@, v.command)]
  /\ UNCHANGED <<submitted, begun, promised, votes>>
=============================================================================
