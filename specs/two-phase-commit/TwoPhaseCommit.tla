--------------------------- MODULE TwoPhaseCommit ---------------------------
(***************************************************************************)
(* Two-phase commit of one transaction, with presumed abort, crashes and   *)
(* recovery.  The set of messages is from Gray and Lamport, "Consensus on  *)
(* Transaction Commit", ACM TODS 31(1), 2006, section 3; logs, recovery    *)
(* and the presumption are from Mohan, Lindsay and Obermarck, "Transaction *)
(* Management in the R* Distributed Database Management System", ACM TODS  *)
(* 11(4), 1986, sections 2 and 3.                                          *)
(*                                                                         *)
(* `messages' holds every message ever sent; each can be received at any   *)
(* time, any number of times: loss, duplication and reordering at once. A  *)
(* step writes (its node's memory and log) or sends, never both, so that a *)
(* crash can fall between the two. Retransmissions change nothing in a     *)
(* set. The client is a party, too: it can be in doubt, it asks, and a     *)
(* commit is remembered until it knows.                                    *)
(*                                                                         *)
(* Not modelled: the work itself (every participant knows of the one       *)
(* transaction from the start), records that are not forced (losing one is *)
(* crashing before it), lost disks, heuristic decisions.                   *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    RM,            \* the participants ("resource managers")
    Reader,        \* the read-only participants
    TM,            \* the coordinator ("transaction manager")
    Client,        \* the application that asks for the commit
    Cooperative,   \* whether participants in doubt ask each other, too
    Fallible,      \* the nodes that may crash
    MaxCrash       \* how many crashes there can be, all nodes together

Node == RM \cup {TM, Client}
Party == RM \cup {Client}             \* they must learn the decision
Decision == {"committed", "aborted"}

ASSUME TM \notin RM /\ Client \notin RM \cup {TM} /\ Reader \subseteq RM
ASSUME Cooperative \in BOOLEAN /\ Fallible \subseteq Node /\ MaxCrash \in Nat

VARIABLES
    phase,         \* phase[node]: volatile; "down" while the node is crashed
    votes,         \* of TM: participants whose vote has arrived; once it has
                   \* decided, the readers of them, which its record names
    acks,          \* volatile, of TM: parties that know of the commit
    log,           \* log[node]: durable; its records, oldest first
    messages,      \* every message ever sent
    crashes        \* how many crashes there have been

vars == <<phase, votes, acks, log, messages, crashes>>

\* A node's first record is its first phase: it knows of the transaction.
Phase(node) ==
    CASE node = TM     -> Decision \cup {"working", "collecting", "forgotten"}
      [] node = Client -> Decision \cup {"waiting"}
      [] node \in Reader -> {"reading", "left", "aborted", "forgotten"}
      [] OTHER         -> Decision \cup {"working", "prepared"}

TypeOK ==
    /\ DOMAIN phase = Node /\ DOMAIN log = Node
    /\ \A node \in Node :
        /\ phase[node] \in Phase(node) \cup {"down"} /\ Len(log[node]) \in 1..3
        /\ \A i \in 1..Len(log[node]) : log[node][i] \in Phase(node)
    /\ votes \subseteq RM /\ acks \subseteq Party
    /\ messages \subseteq
        [type : {"Request", "Prepare", "Yes", "ReadOnly", "No", "Commit",
                 "Abort", "Ack", "Inquiry"}, source : Node, dest : Node]
    /\ crashes \in 0..MaxCrash

Init ==
    /\ phase = [node \in Node |-> CASE node = Client -> "waiting"
                                    [] node \in Reader -> "reading"
                                    [] OTHER -> "working"]
    /\ votes = {} /\ acks = {}
    /\ log = [node \in Node |-> <<phase[node]>>]
    /\ messages = {} /\ crashes = 0

Durable(node) == log[node][Len(log[node])]
Sent(type, source, dest) ==
    [type |-> type, source |-> source, dest |-> dest] \in messages

\* The message that carries a decision.
DecisionType(decision) == IF decision = "committed" THEN "Commit" ELSE "Abort"

DecisionSent(party, decision) ==
    \E node \in RM \cup {TM} : Sent(DecisionType(decision), node, party)

\* A step does one of two things: it changes its node and maybe writes ...
Enter(node, next) ==
    /\ phase' = [phase EXCEPT ![node] = next]
    /\ UNCHANGED <<messages, crashes>>

Write(node, record) == log' = [log EXCEPT ![node] = Append(@, record)]
\* ... or it sends.
Send(type, source, dest) ==
    /\ messages' =
        messages \cup {[type |-> type, source |-> source, dest |-> dest]}
    /\ UNCHANGED <<phase, votes, acks, log, crashes>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The client.                                                             *)
(***************************************************************************)
RequestCommit ==
    /\ phase[Client] = "waiting"
    /\ Send("Request", Client, TM)

\* A query for the outcome, which requests no commit.
QueryOutcome ==
    /\ phase[Client] = "waiting"
    /\ Send("Inquiry", Client, TM)

\* Durable before it is acknowledged: then the coordinator may forget it.
LearnOutcome(decision) ==
    /\ phase[Client] = "waiting"
    /\ DecisionSent(Client, decision)
    /\ Enter(Client, decision)
    /\ Write(Client, decision)
    /\ UNCHANGED <<votes, acks>>

ConfirmOutcome ==
    /\ phase[Client] = "committed"
    /\ Send("Ack", Client, TM)

----------------------------------------------------------------------------
(***************************************************************************)
(* The coordinator.                                                        *)
(***************************************************************************)
BeginCommit ==
    /\ phase[TM] = "working"
    /\ Sent("Request", Client, TM)
    /\ Enter(TM, "collecting")
    /\ UNCHANGED <<votes, acks, log>>

RequestVote(rm) ==
    /\ phase[TM] = "collecting"
    /\ rm \notin votes
    /\ Send("Prepare", TM, rm)

Voted(rm) == Sent("Yes", rm, TM) \/ Sent("ReadOnly", rm, TM)

\* The readers have left, and need no decision.
Readers(voters) == {rm \in voters : Sent("ReadOnly", rm, TM)}

\* A yes, or a read-only vote, that is not the last.
CountVote(rm) ==
    /\ phase[TM] = "collecting"
    /\ Voted(rm)
    /\ votes \cup {rm} # RM
    /\ votes' = votes \cup {rm}
    /\ UNCHANGED <<phase, acks, log, messages, crashes>>

\* The last vote. The record is the commit point, and names the readers.
DecideCommit(rm) ==
    /\ phase[TM] = "collecting"
    /\ Voted(rm)
    /\ votes \cup {rm} = RM
    /\ Enter(TM, "committed")
    /\ Write(TM, "committed")
    /\ votes' = Readers(RM)
    /\ UNCHANGED acks

\* Whether the coordinator never times out; TRUE for NontrivialProp.
NoTimeouts == FALSE

\* A no has arrived, or the request or a vote has timed out. An abort needs no
\* record, since it is presumed.
DecideAbort ==
    /\ phase[TM] \in {"working", "collecting"}
    /\ NoTimeouts => \E rm \in RM : Sent("No", rm, TM)
    /\ Enter(TM, "aborted")
    /\ votes' = Readers(votes)
    /\ UNCHANGED <<acks, log>>

SendDecision(party) ==
    /\ phase[TM] \in Decision
    /\ party \notin acks \cup votes
    /\ Send(DecisionType(phase[TM]), TM, party)

CountAck(party) ==
    /\ phase[TM] = "committed"
    /\ Sent("Ack", party, TM)
    /\ acks' = acks \cup {party}
    /\ UNCHANGED <<phase, votes, log, messages, crashes>>

\* An abort may be forgotten at any time, a commit once all have acknowledged.
Forget ==
    /\ \/ phase[TM] = "aborted" /\ UNCHANGED log
       \/ /\ phase[TM] = "committed" /\ acks \cup votes = Party
          /\ Write(TM, "forgotten")
    /\ Enter(TM, "forgotten")
    /\ acks' = {} /\ votes' = {}

\* Presumed abort: an unknown transaction was aborted.
PresumeAbort(party) ==
    /\ phase[TM] = "forgotten"
    /\ Sent("Inquiry", party, TM) \/ Sent("Request", party, TM)
    /\ Send("Abort", TM, party)

----------------------------------------------------------------------------
(***************************************************************************)
(* The participants.                                                       *)
(***************************************************************************)
\* A prepared participant can commit or abort, but not unilaterally.
Prepare(rm) ==
    /\ phase[rm] = "working"      \* and so it is no reader
    /\ Sent("Prepare", TM, rm)
    /\ Enter(rm, "prepared")
    /\ Write(rm, "prepared")
    /\ UNCHANGED <<votes, acks>>

\* A unilateral abort, before the vote: the work failed or timed out, a peer in
\* doubt has inquired, or the coordinator has aborted.
Refuse(rm) ==
    /\ phase[rm] \in {"working", "reading"}
    /\ Enter(rm, "aborted")
    /\ UNCHANGED <<votes, acks, log>>

VoteYes(rm) ==
    /\ phase[rm] = "prepared"
    /\ Send("Yes", rm, TM)

\* A reader has nothing to undo or to redo: it votes and leaves.
Leave(rm) ==
    /\ phase[rm] = "reading"
    /\ Sent("Prepare", TM, rm)
    /\ Enter(rm, "left")
    /\ UNCHANGED <<votes, acks, log>>

VoteReadOnly(rm) ==
    /\ phase[rm] = "left"
    /\ Send("ReadOnly", rm, TM)

VoteNo(rm) ==
    /\ phase[rm] \in {"aborted", "forgotten"}
    /\ Durable(rm) \in {"working", "reading"}
    /\ Sent("Prepare", TM, rm)
    /\ Send("No", rm, TM)

\* In doubt, ask the coordinator or a peer (cooperative termination).
Inquire(rm, node) ==
    /\ phase[rm] = "prepared"
    /\ node = TM \/ Cooperative
    /\ Send("Inquiry", rm, node)

\* Cooperative termination: answers a peer's inquiry with the decision.
Advise(rm, peer) ==
    /\ phase[rm] \in Decision
    /\ Sent("Inquiry", peer, rm)
    /\ Send(DecisionType(phase[rm]), rm, peer)

Commit(rm) ==
    /\ phase[rm] = "prepared"
    /\ DecisionSent(rm, "committed")
    /\ Enter(rm, "committed")
    /\ Write(rm, "committed")
    /\ UNCHANGED <<votes, acks>>

Abort(rm) ==
    /\ phase[rm] = "prepared"
    /\ DecisionSent(rm, "aborted")
    /\ Enter(rm, "aborted")
    /\ Write(rm, "aborted")
    /\ UNCHANGED <<votes, acks>>

\* Only commits are acknowledged: no node waits for that after an abort.
Acknowledge(rm) ==
    /\ phase[rm] = "committed"
    /\ Send("Ack", rm, TM)

----------------------------------------------------------------------------
(***************************************************************************)
(* Faults.                                                                 *)
(***************************************************************************)
Crash(node) ==
    /\ node \in Fallible
    /\ phase[node] # "down"
    /\ crashes < MaxCrash
    /\ phase' = [phase EXCEPT ![node] = "down"]
    /\ votes' = IF node = TM /\ Durable(TM) # "committed" THEN {} ELSE votes
    /\ acks' = IF node = TM THEN {} ELSE acks
    /\ crashes' = crashes + 1
    /\ UNCHANGED <<log, messages>>

\* The phase after recovery, from the log alone.  Unprepared work is lost, and
\* so are undecided votes.  A reader does not know whether it has voted: it must
\* not say that it aborted.
Recovered(node) ==
    CASE Durable(node) \notin {"working", "reading"} -> Durable(node)
      [] node \in Reader \cup {TM}                   -> "forgotten"
      [] OTHER                                       -> "aborted"

Recover(node) ==
    /\ phase[node] = "down"
    /\ Enter(node, Recovered(node))
    /\ UNCHANGED <<votes, acks, log>>

----------------------------------------------------------------------------
\* Excludes client requests, which are optional.
ClientNext ==
    ConfirmOutcome \/ \E decision \in Decision : LearnOutcome(decision)

CoordinatorNext ==
    \/ BeginCommit \/ DecideAbort \/ Forget
    \/ \E rm \in RM : RequestVote(rm) \/ CountVote(rm) \/ DecideCommit(rm)
    \/ \E party \in Party :
        SendDecision(party) \/ CountAck(party) \/ PresumeAbort(party)

ParticipantNext(rm) ==
    \/ Prepare(rm) \/ Refuse(rm) \/ VoteYes(rm) \/ VoteNo(rm)
    \/ Leave(rm) \/ VoteReadOnly(rm)
    \/ Commit(rm) \/ Abort(rm) \/ Acknowledge(rm)
    \/ \E node \in (RM \ {rm}) \cup {TM} : Inquire(rm, node)
    \/ \E peer \in RM \ {rm} : Advise(rm, peer)

\* Termination stutters, so that any other deadlock is reported.
Finish ==
    /\ phase[TM] = "forgotten"
    /\ \A party \in Party : phase[party] \in Decision \cup {"left", "forgotten"}
    /\ UNCHANGED vars

Next ==
    \/ RequestCommit \/ QueryOutcome \/ ClientNext
    \/ CoordinatorNext
    \/ \E rm \in RM : ParticipantNext(rm)
    \/ \E node \in Node : Crash(node) \/ Recover(node)
    \/ Finish

Spec == Init /\ [][Next]_vars
============================================================================
Properties: TwoPhaseCommitProperties.tla.
