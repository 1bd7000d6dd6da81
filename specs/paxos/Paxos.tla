-------------------------------- MODULE Paxos --------------------------------
(***************************************************************************)
(* The algorithm: how proposers and acceptors carry out Voting by messages.*)
(* Lamport, "The Part-Time Parliament", 1998, and "Paxos Made Simple",     *)
(* 2001, section 2.2, whose phases 1a, 1b, 2a, 2b are the four actions.    *)
(*                                                                         *)
(* `messages' holds every message ever sent, so that loss, duplication and *)
(* reordering need no actions. A ballot has one proposer, which has no     *)
(* state but its messages. An acceptor persists its promises and votes     *)
(* before it replies.                                                      *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Value,
    Acceptor,
    Quorum,
    MaxBallot,   \* the ballots are 1..MaxBallot
    Alive        \* acceptors that do not stop forever: for liveness

ASSUME Alive \subseteq Acceptor

Ballot == 1..MaxBallot

VARIABLES
    promised,    \* promised[a]: the last ballot that a has promised, or 0
    accepted,    \* accepted[a]: the last proposal that a has accepted
    messages     \* every message ever sent

vars == <<promised, accepted, messages>>

\* Nothing accepted so far.
None == [ballot |-> 0]

Proposal == [ballot : Ballot, value : Value]

Message ==
    [type : {"Prepare"}, ballot : Ballot]
        \cup [type : {"Promise"}, source : Acceptor, ballot : Ballot,
              last : Proposal \cup {None}]
        \cup [type : {"Accept"}, proposal : Proposal]
        \cup [type : {"Accepted"}, source : Acceptor, proposal : Proposal]

TypeOK ==
    /\ promised \in [Acceptor -> Ballot \cup {0}]
    /\ accepted \in [Acceptor -> Proposal \cup {None}]
    /\ messages \subseteq Message

Init ==
    /\ promised = [a \in Acceptor |-> 0]
    /\ accepted = [a \in Acceptor |-> None]
    /\ messages = {}

Send(message) == messages' = messages \cup {message}

----------------------------------------------------------------------------
\* Phase 1a: the proposer of ballot b asks for promises.
Prepare(b) ==
    /\ [type |-> "Prepare", ballot |-> b] \notin messages
    /\ Send([type |-> "Prepare", ballot |-> b])
    /\ UNCHANGED <<promised, accepted>>

\* Phase 1b: a promises the ballot, and reports its last vote.
Promise(a, b) ==
    /\ [type |-> "Prepare", ballot |-> b] \in messages
    /\ promised[a] < b
    /\ promised' = [promised EXCEPT ![a] = b]
    /\ Send([type |-> "Promise", source |-> a, ballot |-> b,
             last |-> accepted[a]])
    /\ UNCHANGED accepted

\* The values that the proposer may propose after these promises: the value of
\* the highest ballot that they report, or any value if they report none.
SafeValues(promises) ==
    LET last == CHOOSE m \in promises :
                    \A other \in promises : other.last.ballot <= m.last.ballot
    IN  IF last.last = None THEN Value ELSE {last.last.value}

\* Phase 2a, once for each ballot.
Propose(b) ==
    /\ \A m \in messages : m.type = "Accept" => m.proposal.ballot # b
    /\ \E Q \in Quorum :
        LET promises == {m \in messages :
                           m.type = "Promise" /\ m.ballot = b /\ m.source \in Q}
        IN  /\ {m.source : m \in promises} = Q
            /\ \E value \in SafeValues(promises) :
                Send([type |-> "Accept",
                      proposal |-> [ballot |-> b, value |-> value]])
    /\ UNCHANGED <<promised, accepted>>

\* Phase 2b. To answer a duplicate again changes nothing.
Accept(a, proposal) ==
    /\ [type |-> "Accept", proposal |-> proposal] \in messages
    /\ promised[a] <= proposal.ballot
    /\ promised' = [promised EXCEPT ![a] = proposal.ballot]
    /\ accepted' = [accepted EXCEPT ![a] = proposal]
    /\ Send([type |-> "Accepted", source |-> a, proposal |-> proposal])

\* An acceptor that crashes recovers its whole state from disk.
Restart(a) == UNCHANGED vars

Next ==
    \/ \E b \in Ballot : Prepare(b) \/ Propose(b)
    \/ \E a \in Acceptor :
        \/ \E b \in Ballot : Promise(a, b)
        \/ \E proposal \in Proposal : Accept(a, proposal)
        \/ Restart(a)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
votes ==
    [a \in Acceptor |->
        {m.proposal : m \in
            {n \in messages : n.type = "Accepted" /\ n.source = a}}]

Voting == INSTANCE Voting

RefinesVoting == Voting!Spec

AgreementInv == Voting!AgreementInv

\* Proposers can outbid each other forever. No deterministic algorithm is free
\* of such runs (Fischer, Lynch and Paterson 1985). So one proposer must
\* eventually be the only one. Here that is the one of the last ballot.
Fairness ==
    /\ WF_vars(Prepare(MaxBallot))
    /\ WF_vars(Propose(MaxBallot))
    /\ \A a \in Alive :
        /\ WF_vars(Promise(a, MaxBallot))
        /\ \A value \in Value :
            WF_vars(Accept(a, [ballot |-> MaxBallot, value |-> value]))

FairSpec == Spec /\ Fairness

\* If a quorum is alive, a value is chosen.
TerminationProp == <>(Voting!chosen # {})

============================================================================
