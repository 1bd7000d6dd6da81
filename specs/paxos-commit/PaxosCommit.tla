---------------------------- MODULE PaxosCommit ----------------------------
(***************************************************************************)
(* Transaction commit that does not block: each participant's vote is      *)
(* chosen by an instance of Paxos of its own, and the transaction commits  *)
(* if "prepared" is chosen in every one of them. Gray and Lamport,         *)
(* "Consensus on Transaction Commit", ACM TODS 31(1), 2006, section 4.     *)
(* Two-phase commit is the special case with one acceptor and one leader   *)
(* (section 5).                                                            *)
(*                                                                         *)
(* Ballot 0 of a participant's instance is its own: it has no first phase, *)
(* and the vote is the proposal.  Higher ballots belong to leaders.  One   *)
(* that finds that nothing can have been chosen proposes "aborted".        *)
(*                                                                         *)
(* `messages' holds every message ever sent, so that loss, duplication and *)
(* reordering need no actions. What an acceptor promised and accepted, and *)
(* whether a participant is prepared, is durable before it is sent: a      *)
(* crash and recovery is a pause, and a node that never recovers simply    *)
(* takes no more steps.                                                    *)
(*                                                                         *)
(* Not modelled: who leads and how one is elected (any ballot can begin at *)
(* any time), the client's request, and the bundling of the instances'     *)
(* messages, which saves messages and changes nothing.                     *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    RM,            \* the participants ("resource managers")
    Acceptor,      \* they store the votes; a majority survives
    MaxBallot,     \* the ballots are 0..MaxBallot
    Doubted        \* the RMs that leaders may suspect; all, except in bounds

ASSUME MaxBallot \in Nat /\ Acceptor # {} /\ Doubted \subseteq RM

Ballot == 0..MaxBallot
Vote == {"prepared", "aborted"}

\* Any two of them have an acceptor in common.
Majority == {Q \in SUBSET Acceptor : 2 * Cardinality(Q) > Cardinality(Acceptor)}

VARIABLES
    phase,         \* phase[rm]: how far participant rm has got
    answer,        \* the outcome that the client has learned
    promised,      \* promised[acc][rm]: lower ballots are refused
    accepted,      \* accepted[acc][rm]: the last proposal accepted
    messages       \* every message ever sent

vars == <<phase, answer, promised, accepted, messages>>

\* Nothing accepted so far.
None == [ballot |-> -1, vote |-> "none"]

Proposal == [ballot : Ballot, vote : Vote] \cup {None}

Message ==
    [type : {"Phase1a"}, rm : RM, ballot : Ballot \ {0}]
        \cup [type : {"Phase1b"}, source : Acceptor, rm : RM,
              ballot : Ballot \ {0}, last : Proposal]
        \cup [type : {"Phase2a"}, rm : RM, ballot : Ballot, vote : Vote]
        \cup [type : {"Phase2b"}, source : Acceptor, rm : RM,
              ballot : Ballot, vote : Vote]
        \cup [type : {"Commit", "Abort"}]

TypeOK ==
    /\ phase \in [RM -> {"working", "prepared", "committed", "aborted"}]
    /\ answer \in {"none", "committed", "aborted"}
    /\ promised \in [Acceptor -> [RM -> Ballot]]
    /\ accepted \in [Acceptor -> [RM -> Proposal]]
    /\ messages \subseteq Message

Init ==
    /\ phase = [rm \in RM |-> "working"]
    /\ answer = "none"
    /\ promised = [acc \in Acceptor |-> [rm \in RM |-> 0]]
    /\ accepted = [acc \in Acceptor |-> [rm \in RM |-> None]]
    /\ messages = {}

Send(message) == messages' = messages \cup {message}

----------------------------------------------------------------------------
(***************************************************************************)
(* A participant votes by the proposal of its own ballot 0, once.          *)
(***************************************************************************)
CastVote(rm, vote) ==
    Send([type |-> "Phase2a", rm |-> rm, ballot |-> 0, vote |-> vote])

Prepare(rm) ==
    /\ phase[rm] = "working"
    /\ phase' = [phase EXCEPT ![rm] = "prepared"]
    /\ CastVote(rm, "prepared")
    /\ UNCHANGED <<answer, promised, accepted>>

\* A unilateral abort.  If its vote is lost, a leader's ballot ends the
\* instance.
Refuse(rm) ==
    /\ phase[rm] = "working"
    /\ phase' = [phase EXCEPT ![rm] = "aborted"]
    /\ CastVote(rm, "aborted")
    /\ UNCHANGED <<answer, promised, accepted>>

Commit(rm) ==
    /\ phase[rm] = "prepared"
    /\ [type |-> "Commit"] \in messages
    /\ phase' = [phase EXCEPT ![rm] = "committed"]
    /\ UNCHANGED <<answer, promised, accepted, messages>>

Abort(rm) ==
    /\ phase[rm] \in {"working", "prepared"}
    /\ [type |-> "Abort"] \in messages
    /\ phase' = [phase EXCEPT ![rm] = "aborted"]
    /\ UNCHANGED <<answer, promised, accepted, messages>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The acceptors.                                                          *)
(***************************************************************************)
\* Phase 1b: promises the ballot, and reports the last accepted vote.
Promise(acc, rm, ballot) ==
    /\ [type |-> "Phase1a", rm |-> rm, ballot |-> ballot] \in messages
    /\ promised[acc][rm] < ballot
    /\ promised' = [promised EXCEPT ![acc][rm] = ballot]
    /\ Send([type |-> "Phase1b", source |-> acc, rm |-> rm, ballot |-> ballot,
             last |-> accepted[acc][rm]])
    /\ UNCHANGED <<phase, answer, accepted>>

\* Phase 2b.
Accept(acc, rm, ballot, vote) ==
    /\ [type |-> "Phase2a", rm |-> rm, ballot |-> ballot, vote |-> vote]
        \in messages
    /\ promised[acc][rm] <= ballot
    /\ accepted[acc][rm].ballot < ballot
    /\ promised' = [promised EXCEPT ![acc][rm] = ballot]
    /\ accepted' =
        [accepted EXCEPT ![acc][rm] = [ballot |-> ballot, vote |-> vote]]
    /\ Send([type |-> "Phase2b", source |-> acc, rm |-> rm, ballot |-> ballot,
             vote |-> vote])
    /\ UNCHANGED <<phase, answer>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The leaders.  A ballot has one, which has no state but its messages.    *)
(***************************************************************************)
\* Phase 1a: a leader has timed out waiting for the vote of rm.
BeginBallot(ballot, rm) ==
    /\ rm \in Doubted
    /\ [type |-> "Phase1a", rm |-> rm, ballot |-> ballot] \notin messages
    /\ Send([type |-> "Phase1a", rm |-> rm, ballot |-> ballot])
    /\ UNCHANGED <<phase, answer, promised, accepted>>

Promises(ballot, rm) ==
    {m \in messages : m.type = "Phase1b" /\ m.rm = rm /\ m.ballot = ballot}

\* The vote that the leader must propose: that of the highest reported ballot,
\* or its own choice if there is none.
Safe(promises) ==
    LET top == CHOOSE m \in promises :
                  \A other \in promises : other.last.ballot <= m.last.ballot
    IN  IF top.last = None THEN "aborted" ELSE top.last.vote

\* Phase 2a, once for each ballot.
Propose(ballot, rm) ==
    /\ \A vote \in Vote :
        [type |-> "Phase2a", rm |-> rm, ballot |-> ballot, vote |-> vote]
            \notin messages
    /\ \E Q \in Majority :
        LET heard == {m \in Promises(ballot, rm) : m.source \in Q}
        IN  /\ {m.source : m \in heard} = Q
            /\ Send([type |-> "Phase2a", rm |-> rm, ballot |-> ballot,
                     vote |-> Safe(heard)])
    /\ UNCHANGED <<phase, answer, promised, accepted>>

\* A majority has accepted it in one ballot.
Chosen(rm, vote) ==
    \E ballot \in Ballot :
        {acc \in Acceptor :
            [type |-> "Phase2b", source |-> acc, rm |-> rm, ballot |-> ballot,
             vote |-> vote] \in messages} \in Majority

DecideCommit ==
    /\ [type |-> "Commit"] \notin messages
    /\ \A rm \in RM : Chosen(rm, "prepared")
    /\ Send([type |-> "Commit"])
    /\ UNCHANGED <<phase, answer, promised, accepted>>

DecideAbort ==
    /\ [type |-> "Abort"] \notin messages
    /\ \E rm \in RM : Chosen(rm, "aborted")
    /\ Send([type |-> "Abort"])
    /\ UNCHANGED <<phase, answer, promised, accepted>>

----------------------------------------------------------------------------
LearnOutcome ==
    /\ answer = "none"
    /\ \/ [type |-> "Commit"] \in messages /\ answer' = "committed"
       \/ [type |-> "Abort"] \in messages /\ answer' = "aborted"
    /\ UNCHANGED <<phase, promised, accepted, messages>>

\* Termination stutters, so that any other deadlock is reported.
Finish ==
    /\ answer # "none"
    /\ \A rm \in RM : phase[rm] = answer
    /\ UNCHANGED vars

Lead(ballot) == \E rm \in RM : BeginBallot(ballot, rm) \/ Propose(ballot, rm)
Decide == DecideCommit \/ DecideAbort

Next ==
    \/ \E rm \in RM : Prepare(rm) \/ Refuse(rm) \/ Commit(rm) \/ Abort(rm)
    \/ \E acc \in Acceptor, rm \in RM, ballot \in Ballot :
        \/ Promise(acc, rm, ballot)
        \/ \E vote \in Vote : Accept(acc, rm, ballot, vote)
    \/ \E ballot \in Ballot \ {0} : Lead(ballot)
    \/ Decide
    \/ LearnOutcome
    \/ Finish

Spec == Init /\ [][Next]_vars

============================================================================
