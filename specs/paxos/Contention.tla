---------------------------- MODULE Contention -----------------------------
(***************************************************************************)
(* Proposers that follow ProposerRetries.tla compete for one register, and *)
(* each makes its next request as soon as the last has ended. The model    *)
(* has time, because no proposer is sure to finish without it.             *)
(*                                                                         *)
(* One acceptor stands for a quorum. Each message takes from 1 to MaxDelay *)
(* ticks, and none is lost. Proposers are numbered, and the larger number  *)
(* wins within a round.                                                    *)
(***************************************************************************)
EXTENDS ProposerRetries

CONSTANTS
    MaxDelay,
    RetryTicks,    \* the first timeout, which doubles up to three times
    GiveWayTicks,  \* the timeout of a ballot that gives way
    MaxTimeouts    \* the claim: no request times out more often

ASSUME 4 * MaxDelay < RetryTicks

VARIABLES
    promised,  \* the acceptor's highest ballot
    message,   \* message[p]: the one message in flight from or to p
    timer      \* timer[p]: the ticks until p times out

vars == <<proposer, promised, message, timer>>

NoBallot == [round |-> 0, by |-> 0, priority |-> 0]
Message(type, ballot) == [type |-> type, ballot |-> ballot, age |-> 0]
NoMessage == Message("none", NoBallot)

IsBelow(a, b) == a.round < b.round \/ (a.round = b.round /\ a.by < b.by)

Init ==
    /\ RetriesInit
    /\ promised = NoBallot
    /\ message = [p \in Proposer |-> NoMessage]
    /\ timer = [p \in Proposer |-> 0]

----------------------------------------------------------------------------
Backoff(timeouts) == RetryTicks * (IF timeouts < 3 THEN 2 ^ timeouts ELSE 8)

Send(p, m) == message' = [message EXCEPT ![p] = m]
SetTimer(p, ticks) == timer' = [timer EXCEPT ![p] = ticks]
Arrives(p, types) == message[p].type \in types /\ message[p].age > 0

\* Phase 1a of the ballot that p begins in this step.
Prepare(p) ==
    LET own == proposer'[p]
    IN  /\ Send(p, Message("prepare",
                           [round |-> own.round, by |-> p,
                            priority |-> Priority(own.timeouts, own.cause)]))
        /\ SetTimer(p, Backoff(own.timeouts))

Begins(p) == (Call(p) \/ (timer[p] = 0 /\ TimeOut(p))) /\ Prepare(p)

ReceivePromise(p) ==
    /\ Arrives(p, {"promise"})
    /\ Propose(p)
    /\ Send(p, Message("accept", message[p].ballot))
    /\ SetTimer(p, IF proposer[p].timeouts = 0 THEN RetryTicks ELSE timer[p])

ReceiveAccepted(p) ==
    /\ Arrives(p, {"accepted"})
    /\ End(p, 0)
    /\ Send(p, NoMessage)
    /\ SetTimer(p, 0)

ReceiveRefusal(p) ==
    /\ Arrives(p, {"refused"})
    /\ Refuse(p, message[p].ballot.round, message[p].ballot.priority)
    /\ IF proposer'[p].cause # proposer[p].cause THEN Prepare(p)
       ELSE /\ Send(p, NoMessage)
            /\ SetTimer(p, IF proposer'[p].givesWay THEN GiveWayTicks
                                                    ELSE timer[p])

\* The acceptor replies to p.
Reply(p) ==
    LET m == message[p]
        type == IF m.type = "prepare" THEN "promise" ELSE "accepted"
    IN  /\ Arrives(p, {"prepare", "accept"})
        /\ IF IsBelow(m.ballot, promised)
           THEN Send(p, Message("refused", promised)) /\ UNCHANGED promised
           ELSE Send(p, Message(type, m.ballot)) /\ promised' = m.ballot
        /\ UNCHANGED <<proposer, timer>>

Tick ==
    /\ \A p \in Proposer : timer[p] > 0 /\ message[p].age < MaxDelay
    /\ timer' = [p \in Proposer |-> timer[p] - 1]
    /\ message' = [p \in Proposer |->
            IF message[p] = NoMessage THEN NoMessage
            ELSE [message[p] EXCEPT !.age = @ + 1]]
    /\ UNCHANGED <<proposer, promised>>

Next ==
    \/ Tick
    \/ \E p \in Proposer :
        \/ Reply(p)
        \/ /\ \/ Begins(p) \/ ReceivePromise(p)
              \/ ReceiveAccepted(p) \/ ReceiveRefusal(p)
           /\ UNCHANGED promised

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* Every request is answered after a bounded number of timeouts.
NoStarvationInv == \A p \in Proposer : proposer[p].timeouts <= MaxTimeouts

============================================================================
