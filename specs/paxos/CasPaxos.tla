------------------------------ MODULE CasPaxos ------------------------------
(***************************************************************************)
(* A register that is replicated without a log.  Rystsov, "CASPaxos:       *)
(* Replicated State Machines without logs", 2018.  A proposer learns the   *)
(* register's state as in phase 1 of Paxos, changes it, and has the new    *)
(* state accepted as in phase 2.  So a state is never final, and each one  *)
(* that is chosen has grown out of the one before.                         *)
(*                                                                         *)
(* A state is written here as the sequence of the requests that have made  *)
(* it.  Implementations keep the value, and the last few requests.         *)
(*                                                                         *)
(* A request is its own proposer.  Its ballots <<round, request>> are      *)
(* numbers: round * Requests + request.  The larger round wins, and in one *)
(* round the larger request.                                               *)
(*                                                                         *)
(* There are no messages.  An acceptor that has promised ballot b accepts  *)
(* nothing below b any more.  So what it reported with its promise can     *)
(* still be read from its state.                                           *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Requests,        \* how many there are: 0, 1, ..., Requests - 1
    Acceptor,
    PrepareQuorum,   \* sets of acceptors that are enough for phase 1,
    AcceptQuorum,    \* and for phase 2 (Howard, Malkhi and Spiegelman 2016)
    MaxBallot

ASSUME
    /\ Requests \in Nat \ {0} /\ MaxBallot \in Nat
    /\ PrepareQuorum \cup AcceptQuorum \subseteq SUBSET Acceptor
    /\ \A P \in PrepareQuorum, Q \in AcceptQuorum : P \cap Q # {}

Request == 0..(Requests - 1)
Ballot == Requests..MaxBallot
Owner(b) == b % Requests

VARIABLES
    begun,       \* the ballots that were begun
    promised,    \* promised[a]: the last ballot that a has promised, or 0
    proposed,    \* proposed[b]: the state that was proposed in ballot b
    accepted,    \* accepted[a]: the ballots whose proposals a has accepted
    ended        \* the requests whose clients no longer wait

vars == <<begun, promised, proposed, accepted, ended>>

TypeOK ==
    /\ begun \subseteq Ballot
    /\ promised \in [Acceptor -> begun \cup {0}]
    /\ DOMAIN proposed \subseteq begun
    /\ \A b \in DOMAIN proposed : proposed[b] \in Seq(Request)
    /\ accepted \in [Acceptor -> SUBSET DOMAIN proposed]
    /\ ended \subseteq {Owner(b) : b \in begun}

Init ==
    /\ begun = {}
    /\ promised = [a \in Acceptor |-> 0]
    /\ proposed = <<>>
    /\ accepted = [a \in Acceptor |-> {}]
    /\ ended = {}

Max(S) == CHOOSE x \in S : \A y \in S : y <= x
Range(seq) == {seq[i] : i \in DOMAIN seq}

----------------------------------------------------------------------------
\* The request of b is open, and has begun no higher ballot.
IsCurrent(b) ==
    /\ Owner(b) \notin ended
    /\ \A c \in begun : Owner(c) = Owner(b) => c <= b

\* Phase 1a, Lamport's prepare.  A request whose ballot fails begins a higher
\* one.
Begin(b) ==
    /\ b \notin begun
    /\ IsCurrent(b)
    /\ begun' = begun \cup {b}
    /\ UNCHANGED <<promised, proposed, accepted, ended>>

\* Phase 1b.
Promise(a, b) ==
    /\ b \in begun
    /\ promised[a] < b
    /\ promised' = [promised EXCEPT ![a] = b]
    /\ UNCHANGED <<begun, proposed, accepted, ended>>

\* The last state that any of Q has accepted before b.
Latest(Q, b) ==
    LET earlier == {c \in UNION {accepted[a] : a \in Q} : c < b}
    IN  IF earlier = {} THEN <<>> ELSE proposed[Max(earlier)]

\* An earlier ballot of the request may have applied it already.
ApplyOnce(state, request) ==
    IF request \in Range(state) THEN state ELSE Append(state, request)

\* Phase 2a.
Propose(b) ==
    /\ b \in begun \ DOMAIN proposed
    /\ IsCurrent(b)
    /\ \E Q \in PrepareQuorum :
        /\ \A a \in Q : promised[a] >= b
        /\ LET state == ApplyOnce(Latest(Q, b), Owner(b))
           IN  proposed' = [c \in DOMAIN proposed \cup {b} |->
                                IF c = b THEN state ELSE proposed[c]]
    /\ UNCHANGED <<begun, promised, accepted, ended>>

\* Phase 2b.
Accept(a, b) ==
    /\ b \in DOMAIN proposed \ accepted[a]
    /\ promised[a] <= b
    /\ promised' = [promised EXCEPT ![a] = b]
    /\ accepted' = [accepted EXCEPT ![a] = @ \cup {b}]
    /\ UNCHANGED <<begun, proposed, ended>>

IsChosen(b) == \E Q \in AcceptQuorum : \A a \in Q : b \in accepted[a]

\* The client learns that its last ballot is chosen, and returns the result.
Answer(b) ==
    /\ b \in begun
    /\ IsCurrent(b)
    /\ IsChosen(b)
    /\ ended' = ended \cup {Owner(b)}
    /\ UNCHANGED <<begun, promised, proposed, accepted>>

\* The client crashes or runs out of attempts. Its request may still take
\* effect.
GiveUp(r) ==
    /\ r \in {Owner(b) : b \in begun} \ ended
    /\ ended' = ended \cup {r}
    /\ UNCHANGED <<begun, promised, proposed, accepted>>

Next ==
    \/ \E b \in Ballot : Begin(b) \/ Propose(b) \/ Answer(b)
    \/ \E a \in Acceptor, b \in Ballot : Promise(a, b) \/ Accept(a, b)
    \/ \E r \in Request : GiveUp(r)

Spec == Init /\ [][Next]_vars

\* The ballots that clients wait for.
Open == {b \in begun : IsCurrent(b)}

\* Only open ballots are owed progress.  No client has to retry or give up.
Fairness ==
    /\ WF_vars(\E b \in Open : Propose(b) \/ Answer(b))
    /\ \A a \in Acceptor :
        WF_vars(\E b \in Open : Promise(a, b) \/ Accept(a, b))

FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
Chosen == {b \in DOMAIN proposed : IsChosen(b)}

\* The requests that were executed. A request is answered when its ballot is
\* chosen.
Linearized == IF Chosen = {} THEN <<>> ELSE proposed[Max(Chosen)]

AtomicRegister == INSTANCE AtomicRegister
    WITH invoked <- {Owner(b) : b \in begun}, linearized <- Linearized

RefinesAtomicRegister == AtomicRegister!Spec

\* Each chosen state has grown out of the one before.
ChainInv ==
    \A b, c \in Chosen : b <= c =>
        /\ Len(proposed[b]) <= Len(proposed[c])
        /\ SubSeq(proposed[c], 1, Len(proposed[b])) = proposed[b]

\* Obstruction freedom: a request ends unless a higher ballot interferes.
ObstructionFreeProp ==
    \A b \in Ballot :
        b \in begun ~> (Owner(b) \in ended \/ \E c \in begun : c > b)

\* No request is executed twice, however often it is tried.
OnceInv ==
    \A b \in DOMAIN proposed : \A i, j \in DOMAIN proposed[b] :
        proposed[b][i] = proposed[b][j] => i = j

============================================================================
