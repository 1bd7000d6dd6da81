----------------------------- MODULE MultiPaxos -----------------------------
(***************************************************************************)
(* Multi-Paxos: one instance of Paxos for each slot of a log, with one     *)
(* phase 1 for all slots. Lamport, Paxos Made Simple, 2001, section 3.     *)
(* Each server is an acceptor and a learner, and the proposer of the       *)
(* ballots that it owns.                                                   *)
(*                                                                         *)
(* There are no messages. A server that has promised ballot b casts no     *)
(* vote below b any more, so its report to the owner of b can be read from *)
(* its state at any later time. A leader votes for its own proposal first, *)
(* so its votes are its proposals. Loss, duplication and reordering only   *)
(* delay an action. All variables but begun and submitted are durable, so  *)
(* a crash is a stuttering step.                                           *)
(*                                                                         *)
(* Not modelled: timers, which only decide who campaigns; the contents of  *)
(* commands; and snapshots. A server of the implementation forgets its     *)
(* votes in the slots that it has learned, and reports its log instead.    *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  Servers,     \* the number of servers
  MaxBallot,
  MaxCommand

ASSUME Servers \in Nat \ {0} /\ MaxBallot \in Nat /\ MaxCommand \in Nat

Server == 1..Servers
Ballot == 1..MaxBallot
Owner(b) == ((b - 1) % Servers) + 1
Quorum == {Q \in SUBSET Server : 2 * Cardinality(Q) > Servers}
Noop == 0

VARIABLES
  submitted,   \* clients have submitted the commands 1..submitted
  begun,       \* the ballots whose phase 1 has begun
  promised,    \* promised[s]: s votes in no lower ballot, in any slot
  votes,       \* votes[s]: all votes that s has cast
  log          \* log[s]: the commands that s knows to be chosen

vars == <<submitted, begun, promised, votes, log>>

Vote(slot, b, command) == [slot |-> slot, ballot |-> b, command |-> command]

TypeOK ==
  /\ submitted \in 0..MaxCommand
  /\ begun \subseteq Ballot
  /\ promised \in [Server -> begun \cup {0}]
  /\ \A s \in Server :
       /\ \A v \in votes[s] :
            v.slot > 0 /\ v.ballot \in begun /\ v.command \in 0..submitted
       /\ log[s] \in Seq(0..submitted)

Init ==
  /\ submitted = 0
  /\ begun = {}
  /\ promised = [s \in Server |-> 0]
  /\ votes = [s \in Server |-> {}]
  /\ log = [s \in Server |-> <<>>]

Max(S) == CHOOSE x \in S : \A y \in S : y <= x

Submit ==
  /\ submitted < MaxCommand
  /\ submitted' = submitted + 1
  /\ UNCHANGED <<begun, promised, votes, log>>

(***************************************************************************)
(* Phase 1, once for each leader.                                          *)
(***************************************************************************)
Campaign(b) ==
  /\ b \notin begun
  /\ promised[Owner(b)] < b
  /\ begun' = begun \cup {b}
  /\ UNCHANGED <<submitted, promised, votes, log>>

Promise(s, b) ==
  /\ b \in begun
  /\ s # Owner(b)
  /\ promised[s] < b
  /\ promised' = [promised EXCEPT ![s] = b]
  /\ UNCHANGED <<submitted, begun, votes, log>>

\* The command of the highest ballot among these votes for one slot.
Latest(reported) ==
  (CHOOSE v \in reported : \A w \in reported : w.ballot <= v.ballot).command

\* The values that the owner of b must propose after the promises of Q. A slot
\* without a vote cannot be chosen, and gets a no-op so that later ones can be
\* applied.
Recovered(b, Q) ==
  LET reported == {v \in UNION {votes[s] : s \in Q} : v.ballot < b}
      In(slot) == {v \in reported : v.slot = slot}
      last == Max({v.slot : v \in reported} \cup {0})
  IN  {Vote(slot, b, IF In(slot) = {} THEN Noop ELSE Latest(In(slot))) :
         slot \in (Len(log[Owner(b)]) + 1)..last}

\* The owner's promise completes a quorum, and makes it the leader.
Lead(b) ==
  /\ b \in begun
  /\ promised[Owner(b)] < b
  /\ \E Q \in Quorum :
       /\ Owner(b) \in Q
       /\ \A s \in Q \ {Owner(b)} : promised[s] >= b
       /\ votes' = [votes EXCEPT ![Owner(b)] = @ \cup Recovered(b, Q)]
  /\ promised' = [promised EXCEPT ![Owner(b)] = b]
  /\ UNCHANGED <<submitted, begun, log>>

(***************************************************************************)
(* Phase 2, once for each command.                                         *)
(***************************************************************************)
IsLeader(s) == promised[s] > 0 /\ Owner(promised[s]) = s

Proposals(b) == {v \in votes[Owner(b)] : v.ballot = b}

Propose(s, command) ==
  /\ IsLeader(s)
  /\ command \in 1..submitted
  /\ \A slot \in DOMAIN log[s] : log[s][slot] # command
  /\ \A v \in Proposals(promised[s]) : v.command # command
  /\ LET used == {v.slot : v \in Proposals(promised[s])} \cup {Len(log[s])}
         vote == Vote(Max(used) + 1, promised[s], command)
     IN  votes' = [votes EXCEPT ![s] = @ \cup {vote}]
  /\ UNCHANGED <<submitted, begun, promised, log>>

MayAccept(s, b) == promised[s] <= b

Accept(s, b, slot) ==
  /\ MayAccept(s, b)
  /\ \E v \in Proposals(b) \ votes[s] :
       /\ v.slot = slot
       /\ votes' = [votes EXCEPT ![s] = @ \cup {v}]
  /\ promised' = [promised EXCEPT ![s] = b]
  /\ UNCHANGED <<submitted, begun, log>>

IsChosen(v) == \E Q \in Quorum : \A s \in Q : v \in votes[s]

\* The leader learns that its proposal for the next slot is chosen.
Commit(s) ==
  /\ IsLeader(s)
  /\ \E v \in Proposals(promised[s]) :
       /\ v.slot = Len(log[s]) + 1
       /\ IsChosen(v)
       /\ log' = [log EXCEPT ![s] = Append(@, v.command)]
  /\ UNCHANGED <<submitted, begun, promised, votes>>

\* A server learns the next command from one that knows it.
Learn(s) ==
  /\ \E t \in Server :
       /\ Len(log[t]) > Len(log[s])
       /\ log' = [log EXCEPT ![s] = Append(@, log[t][Len(@) + 1])]
  /\ UNCHANGED <<submitted, begun, promised, votes>>

Next ==
  \/ Submit
  \/ \E b \in Ballot : Campaign(b)
  \/ \E b \in begun :
       \/ Lead(b)
       \/ \E s \in Server :
            \/ Promise(s, b)
            \/ \E v \in Proposals(b) : Accept(s, b, v.slot)
  \/ \E s \in Server :
       \/ \E command \in 1..submitted : Propose(s, command)
       \/ Commit(s)
       \/ Learn(s)

Spec == Init /\ [][Next]_vars

\* Open proposals are accepted and committed, and every server learns them.
Fairness ==
  \A s \in Server :
    /\ WF_vars(\E b \in begun : \E v \in Proposals(b) :
                 v.slot > Len(log[Owner(b)]) /\ Accept(s, b, v.slot))
    /\ WF_vars(Commit(s))
    /\ WF_vars(Learn(s))

FairSpec == Spec /\ Fairness

\* Progress also needs one leader without a rival: that of the last ballot.
StableLeader ==
  /\ WF_vars(Campaign(MaxBallot))
  /\ WF_vars(Lead(MaxBallot))
  /\ \A s \in Server : WF_vars(Promise(s, MaxBallot))
  /\ \A command \in 1..MaxCommand : WF_vars(Propose(Owner(MaxBallot), command))

LiveSpec == FairSpec /\ StableLeader

(***************************************************************************)
(* Properties.                                                             *)
(***************************************************************************)
Chosen == {v \in UNION {votes[s] : s \in Server} : IsChosen(v)}

\* At most one command is chosen for a slot.
AgreementInv == \A v, w \in Chosen : v.slot = w.slot => v.command = w.command

\* A server learns only chosen commands.
LearnedInv ==
  LET decided == {<<v.slot, v.command>> : v \in Chosen}
  IN  \A s \in Server : \A slot \in DOMAIN log[s] :
        <<slot, log[s][slot]>> \in decided

\* With a stable leader, every server learns every submitted command.
EveryCommandLearnedProp ==
  \A command \in 1..MaxCommand, s \in Server :
    submitted >= command ~> \E slot \in DOMAIN log[s] : log[s][slot] = command

Longest ==
  log[CHOOSE s \in Server : \A t \in Server : Len(log[t]) <= Len(log[s])]

ChosenLog == INSTANCE ChosenLog WITH chosen <- Longest

RefinesChosenLog == ChosenLog!Spec
=============================================================================
