---------------------------- MODULE RaftReconfig ----------------------------
(***************************************************************************)
(* Membership changes in Raft: learners, single-server changes and joint   *)
(* consensus. Diego Ongaro, Consensus: Bridging Theory and Practice, 2014, *)
(* chapter 4, with the correction that he posted to raft-dev on 10 July    *)
(* 2015. https://github.com/ongardie/dissertation                          *)
(*                                                                         *)
(* Not modelled: the requests that wait at the leader, and the rounds in   *)
(* which a learner catches up.                                             *)
(***************************************************************************)
EXTENDS RaftLog

CONSTANTS
  Up,           \* the servers that run; the others are down throughout
  Addable,      \* the servers that clients ask to add and to promote
  Removable,    \* the servers that they ask to remove
  Target        \* the sets of voters that they ask for by joint consensus

ASSUME
  /\ Up \cup Addable \cup Removable \subseteq Server
  /\ \A voters \in Target : voters # {} /\ voters \subseteq Server

(***************************************************************************)
(* When a leader may append a configuration.                               *)
(***************************************************************************)
\* One change at a time.
IsConfigurationCommitted(s) == LatestIndex(log[s]) <= CommitIndex(s)

\* The correction of 2015. An earlier leader may have left an uncommitted
\* configuration that s does not know. Once a quorum has an entry of this term,
\* no server with that configuration can win an election.
HasCommittedInTerm(s) == CommitIndex(s) > 0

IsSettled(s) ==
  role[s] = "Leader" /\ IsConfigurationCommitted(s) /\ HasCommittedInTerm(s)

MayChange(s) ==
  /\ IsSettled(s)
  /\ ~IsJoint(configuration[s])
  /\ s \in configuration[s].voters
  /\ Len(log[s]) < MaxLog

\* p has acknowledged the current configuration to this leader. Safety does not
\* need this, but a voter that is down or far behind can stall the cluster.
IsCaughtUp(s, p) == matchIndex[s][p] >= Max({1, LatestIndex(log[s])})

Configure(s, new) ==
  /\ AppendEntry(s, currentTerm[s], new)
  /\ UNCHANGED <<electionVars, matchIndex>>

(***************************************************************************)
(* Single-server changes (section 4.1). Majorities of two sets that differ *)
(* by one server intersect.                                                *)
(***************************************************************************)
AddLearner(s, p) ==
  LET c == configuration[s]
  IN  /\ MayChange(s)
      /\ p \notin Members(c)
      /\ Configure(s, Simple(c.voters, c.learners \cup {p}))

PromoteLearner(s, p) ==
  LET c == configuration[s]
  IN  /\ MayChange(s)
      /\ p \in c.learners
      /\ IsCaughtUp(s, p)
      /\ Configure(s, Simple(c.voters \cup {p}, c.learners \ {p}))

\* The leader may remove itself.
RemoveServer(s, p) ==
  LET c == configuration[s]
  IN  /\ MayChange(s)
      /\ p \in Members(c)
      /\ c.voters # {p}
      /\ Configure(s, Simple(c.voters \ {p}, c.learners \ {p}))

(***************************************************************************)
(* Joint consensus (section 4.3). Between the old and the new voters comes *)
(* a configuration that needs a majority of each.                          *)
(***************************************************************************)
EnterJoint(s, voters) ==
  LET c == configuration[s]
  IN  /\ MayChange(s)
      /\ voters \subseteq Members(c)
      /\ \A p \in voters \ c.voters : IsCaughtUp(s, p)
      /\ Configure(s, [voters |-> voters, learners |-> c.learners \ voters,
                       outgoing |-> c.voters])

\* Any leader completes the change, not only the one that began it.
LeaveJoint(s) ==
  LET c == configuration[s]
  IN  /\ IsSettled(s)
      /\ IsJoint(c)
      /\ Configure(s, Simple(c.voters, c.learners))

\* A removed leader leads until its removal is committed (section 4.2.2).
Resign(s) ==
  /\ IsSettled(s)
  /\ s \notin Voters(configuration[s])
  /\ StepDown(s)

(***************************************************************************)
(* The specification.                                                      *)
(***************************************************************************)
Reconfigure(s) ==
  \/ \E p \in Addable : AddLearner(s, p) \/ PromoteLearner(s, p)
  \/ \E p \in Removable : RemoveServer(s, p)
  \/ \E voters \in Target : EnterJoint(s, voters)
  \/ LeaveJoint(s)
  \/ Resign(s)

Next ==
  \E s \in Up :
    \/ Campaign(s)
    \/ \E c \in Server : \E t \in 1 .. currentTerm[c] : Vote(s, c, t)
    \/ BecomeLeader(s)
    \/ \E t \in 1 .. LatestTerm : LearnTerm(s, t)
    \/ StepDown(s)
    \/ ClientRequest(s)
    \/ \E t \in DOMAIN ledger : \E n \in 0 .. Len(ledger[t].log) :
         Replicate(s, t, n)
    \/ \E n \in DOMAIN log[s] : AdvanceCommit(s, n)
    \/ Reconfigure(s)

\* A leader sends its log to the members, commits, and completes a change. It
\* notices a later term of a member. Clients and elections need no fairness.
Fairness ==
  \A s \in Up :
    /\ WF_vars(\E n \in DOMAIN log[s] : AdvanceCommit(s, n))
    /\ WF_vars(LeaveJoint(s) \/ Resign(s))
    /\ \A p \in Up \ {s} :
         WF_vars(/\ role[s] = "Leader"
                 /\ p \in Members(configuration[s])
                 /\ \/ Replicate(p, currentTerm[s], Len(log[s]))
                    \/ LearnTerm(s, currentTerm[p]))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

(***************************************************************************)
(* Properties.                                                             *)
(***************************************************************************)
Committed(t) == Prefix(ledger[t].log, ledger[t].commit)

CommittedLog ==
  IF DOMAIN ledger = {} THEN << >>
  ELSE Committed(CHOOSE t \in DOMAIN ledger : \A u \in DOMAIN ledger :
                   ledger[t].commit >= ledger[u].commit)

\* No two servers lead in the same term at once.
ElectionSafetyInv ==
  \A s, p \in {q \in Server : role[q] = "Leader"} :
    currentTerm[s] = currentTerm[p] => s = p

\* An entry that is committed in a term is in the logs of all later leaders.
LeaderCompletenessInv ==
  \A t, u \in DOMAIN ledger : t < u => IsPrefix(Committed(t), ledger[u].log)

\* No two servers apply different entries at the same index.
StateMachineSafetyInv ==
  \A t \in DOMAIN ledger : IsPrefix(Committed(t), CommittedLog)

\* The configurations of all servers whose logs could win an election have
\* intersecting quorums.
QuorumOverlapInv ==
  LET CouldWin(c) ==
        IsQuorum(configuration[c], {s \in Server : IsUpToDate(c, s)})
      active == {configuration[c] : c \in {s \in Server : CouldWin(s)}}
  IN  \A c, d \in active : Overlap(c, d)

\* No log has two uncommitted configurations.
OneUncommittedConfigInv ==
  \A s \in Server :
    LET i == LatestIndex(log[s])
        before == IF i = 0 THEN 0 ELSE LatestIndex(Prefix(log[s], i - 1))
    IN  IsPrefix(Prefix(log[s], before), CommittedLog)

\* A server uses the latest configuration in its log, also after a rollback, a
\* snapshot or a restart.
LatestConfigInv == \A s \in Server : configuration[s] = Latest(log[s])

IsChanging(s) ==
  /\ role[s] = "Leader"
  /\ \/ ~IsConfigurationCommitted(s)
     \/ IsJoint(configuration[s])
     \/ s \notin Voters(configuration[s])

\* A leader that stays in office commits its change and leaves joint consensus.
\* A removed leader steps down.
ReconfigCompletesProp == \A s \in Server : IsChanging(s) ~> ~IsChanging(s)

Abstract == INSTANCE ReconfigurableLog WITH committed <- CommittedLog
RefinesReconfigurableLog == Abstract!Spec
=============================================================================
Checked with the MCRaftReconfig*.cfg. Sizes: README.md.
