------------------------ MODULE MCRaftReconfigRefine ------------------------
(***************************************************************************)
(* The models that `refine` compares with the code in both directions.     *)
(*                                                                         *)
(* RaftLog has no messages, so it lets a server vote unasked, learn any    *)
(* term and copy any prefix. PolicyNext keeps the steps for which the code *)
(* has a message or a timer. Each message carries one entry, and every     *)
(* PreVote may succeed.                                                    *)
(***************************************************************************)
EXTENDS MCRaftReconfig

CONSTANTS s1, s2, s3

\* The state constraint. It excuses no step: the code must also start every
\* other election, but the run ends there.
Contender == <<s1, s2>>
InTurn ==
  /\ LatestTerm <= 2
  /\ \A s \in Server : votedFor[s] = s => s = Contender[currentTerm[s]]

Terms == (1 .. LatestTerm) \cap DOMAIN Contender

\* A stricter one. s2 elects s1, which stays in office until it has begun its
\* last change. Then s2 may campaign, and does not time out again.
DuringChange ==
  LET hasBegun == 1 \in DOMAIN ledger /\ Len(ledger[1].log) >= MaxLog
  IN  /\ InTurn
      /\ votedFor[s3] # s1
      /\ LatestTerm = 2 => hasBegun /\ role[s2] # "Follower"
      /\ currentTerm[s1] = 1 /\ role[s1] = "Follower" => hasBegun

\* s2 campaigns only when all servers have the first entry.
AfterFirstEntry == LatestTerm = 2 => \A s \in Server : log[s] # << >>

\* s2 campaigns only when s1 has stepped down.
AfterStepDown == LatestTerm = 2 => role[s1] = "Follower"

Before(entries, t) == SelectSeq(entries, LAMBDA e : e.term < t)

(***************************************************************************)
(* Elections.                                                              *)
(***************************************************************************)
\* s has committed its own removal. Or its leader is the only voter, which
\* commits each entry before it sends it.
KnowsRemoval(s) ==
  /\ s \notin Voters(configuration[s])
  /\ \E t \in Terms \cap DOMAIN ledger :
       \/ s = Contender[t] /\ LatestIndex(log[s]) <= ledger[t].commit
       \/ t = LastTerm(log[s]) /\ Voters(configuration[s]) = {Contender[t]}

\* A candidate first becomes a follower again, for its PreVote.
Campaigns(s) == role[s] = "Follower" /\ ~KnowsRemoval(s)

\* A candidate asks the voters of its configuration. A leader ignores it.
IsAsked(s, t) ==
  /\ s \in Voters(Latest(Before(log[Contender[t]], t)))
  /\ role[s] # "Leader"

\* The request describes the candidate's log when term t began.
Grants(s, t) ==
  LET theirs == Before(log[Contender[t]], t)
  IN  IF LastTerm(theirs) = LastTerm(log[s]) THEN Len(theirs) >= Len(log[s])
      ELSE LastTerm(theirs) > LastTerm(log[s])

\* A server learns a term when it refuses its vote, or from the answer to a
\* request of its own.
Learns(s, t) ==
  \/ IsAsked(s, t) /\ ~Grants(s, t)
  \/ t > 1 /\ s = Contender[t - 1]

\* CheckQuorum never deposes the only voter, and a removed leader resigns. The
\* last term has no election timeout.
MayTimeOut(s) ==
  IF role[s] = "Leader"
  THEN ~IsQuorum(configuration[s], {s}) /\ ~KnowsRemoval(s)
  ELSE currentTerm[s] < MaxTerm

(***************************************************************************)
(* Replication.                                                            *)
(***************************************************************************)
\* A leader sends to the members, and to those that a change has just removed.
Replicas(t) ==
  LET entries == ledger[t].log
      from == Max({1, LatestIndex(Before(entries, t))}) - 1
  IN  UNION {Members(Latest(Prefix(entries, i))) : i \in from .. Len(entries)}
        \ {Contender[t]}

Common(s, t) ==
  Max({n \in 0 .. Len(ledger[t].log) :
         IsPrefix(Prefix(ledger[t].log, n), log[s])})

\* The first request of a term has the leader's first entry.
RefusesFirst(s, t) == Common(s, t) < Len(Before(ledger[t].log, t))

\* A follower refuses that request, or takes the next entry that it lacks.
Lengths(s, t) ==
  IF s \notin Replicas(t) THEN {}
  ELSE IF currentTerm[s] < t /\ RefusesFirst(s, t) THEN {0}
  ELSE {Common(s, t) + 1} \cap DOMAIN ledger[t].log

(***************************************************************************)
(* Changes: impl/raft-reconfig/pending.ts.                                 *)
(***************************************************************************)
HasAnswered(s, p) ==
  \/ matchIndex[s][p] > 0
  \/ currentTerm[p] = currentTerm[s] /\ RefusesFirst(p, currentTerm[s])

\* The leader reaches a majority of the voters, and new ones have its whole log.
IsAvailable(s, voters) ==
  /\ role[s] = "Leader"
  /\ IsMajority({p \in Server : p = s \/ HasAnswered(s, p)}, voters)
  /\ \A p \in voters \ configuration[s].voters : matchIndex[s][p] = Len(log[s])

PolicyNext ==
  \/ \E s \in {p \in Server : Campaigns(p)} : Campaign(s)
  \/ \E s \in {p \in Server : MayTimeOut(p)} : StepDown(s)
  \/ \E t \in Terms :
       \/ \E s \in {p \in Server : IsAsked(p, t) /\ Grants(p, t)} :
            Vote(s, Contender[t], t)
       \/ \E s \in {p \in Server : Learns(p, t)} : LearnTerm(s, t)
  \/ \E s \in Server :
       \/ BecomeLeader(s) \/ LeaveJoint(s) \/ Resign(s)
       \/ \E t \in Terms \cap DOMAIN ledger :
            \E n \in Lengths(s, t) : Replicate(s, t, n)
       \/ \E n \in DOMAIN log[s] : AdvanceCommit(s, n)
       \/ \E p \in Addable : AddLearner(s, p)
       \/ \E p \in {q \in Addable :
                      IsAvailable(s, configuration[s].voters \cup {q})} :
            PromoteLearner(s, p)
       \/ \E p \in {q \in Removable :
                      IsAvailable(s, configuration[s].voters \ {q})} :
            RemoveServer(s, p)
       \/ \E voters \in {v \in Target : IsAvailable(s, v)} :
            EnterJoint(s, voters)

PolicySpec == Init /\ [][PolicyNext]_vars

RefinesRaftReconfig == Spec
=============================================================================
