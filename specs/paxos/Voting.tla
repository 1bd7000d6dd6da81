------------------------------- MODULE Voting -------------------------------
(***************************************************************************)
(* How consensus can be reached by votes, without saying yet who calls for *)
(* them.                                                                   *)
(* Acceptors vote in numbered ballots, and a value is chosen when a quorum *)
(* has voted for it in one ballot.  A ballot can fail: then there is the   *)
(* next one.  So that a later ballot chooses nothing else, an acceptor     *)
(* votes only for what a quorum shows to be safe.  Lamport, "Paxos Made    *)
(* Simple", 2001, section 2.2.                                             *)
(*                                                                         *)
(* Here every acceptor sees all votes at once. Paxos.tla has messages.     *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Value,
    Acceptor,
    Quorum,      \* sets of acceptors that are enough to choose
    MaxBallot    \* the ballots are 1..MaxBallot

ASSUME
    /\ MaxBallot \in Nat
    /\ Quorum \subseteq SUBSET Acceptor
    /\ \A Q, R \in Quorum : Q \cap R # {}

Ballot == 1..MaxBallot

VARIABLES
    promised,    \* promised[a]: a votes in no ballot below it; 0 at first
    votes        \* votes[a]: all votes that a has cast

vars == <<promised, votes>>

Vote == [ballot : Ballot, value : Value]

TypeOK ==
    /\ promised \in [Acceptor -> Ballot \cup {0}]
    /\ votes \in [Acceptor -> SUBSET Vote]

Init ==
    /\ promised = [a \in Acceptor |-> 0]
    /\ votes = [a \in Acceptor |-> {}]

----------------------------------------------------------------------------
\* All of Q have promised ballot b or a later one, so none of them will vote
\* below b any more.  Of what they have voted for below b, the last value is
\* the only one that can have been chosen.
ShowsSafeAt(Q, b, value) ==
    LET earlier ==
            {vote \in UNION {votes[a] : a \in Q} : vote.ballot < b}
    IN  /\ \A a \in Q : promised[a] >= b
        /\ \/ earlier = {}
           \/ \E last \in earlier :
                /\ last.value = value
                /\ \A other \in earlier : other.ballot <= last.ballot

Promise(a, b) ==
    /\ promised[a] < b
    /\ promised' = [promised EXCEPT ![a] = b]
    /\ UNCHANGED votes

VoteFor(a, b, value) ==
    /\ promised[a] <= b
    /\ \A other \in Acceptor : \A vote \in votes[other] :
        vote.ballot = b => other # a /\ vote.value = value
    /\ \E Q \in Quorum : ShowsSafeAt(Q, b, value)
    /\ promised' = [promised EXCEPT ![a] = b]
    /\ votes' =
        [votes EXCEPT ![a] = @ \cup {[ballot |-> b, value |-> value]}]

Next ==
    \E a \in Acceptor, b \in Ballot :
        Promise(a, b) \/ \E value \in Value : VoteFor(a, b, value)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* The acceptors that have voted for the value in ballot b.
Voters(value, b) ==
    {a \in Acceptor : [ballot |-> b, value |-> value] \in votes[a]}

IsChosen(value) ==
    \E b \in Ballot, Q \in Quorum : Q \subseteq Voters(value, b)

chosen == {value \in Value : IsChosen(value)}

Consensus == INSTANCE Consensus

RefinesConsensus == Consensus!Spec

AgreementInv == Consensus!AgreementInv

OneValuePerBallotInv ==
    \A a, other \in Acceptor : \A v \in votes[a], w \in votes[other] :
        v.ballot = w.ballot => v.value = w.value

\* A quorum has voted for it in ballot b, or still may.
CanBeChosen(value, b) ==
    \E Q \in Quorum : \A a \in Q :
        \/ a \in Voters(value, b)
        \/ promised[a] <= b /\ \A vote \in votes[a] : vote.ballot # b

\* The key invariant: if an acceptor has voted for a value, no other value was
\* chosen in an earlier ballot, and none ever will be.
VotesSafeInv ==
    \A a \in Acceptor : \A vote \in votes[a] :
        \A b \in 1..(vote.ballot - 1), other \in Value \ {vote.value} :
            ~CanBeChosen(other, b)

============================================================================
