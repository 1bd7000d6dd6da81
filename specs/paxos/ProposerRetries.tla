-------------------------- MODULE ProposerRetries --------------------------
(***************************************************************************)
(* When a proposer of CasPaxos.tla begins another ballot, and in which     *)
(* round. That module allows any ballot at any time, so these rules do not *)
(* affect safety. Contention.tla shows that they prevent starvation.       *)
(*                                                                         *)
(* A proposer that waits after a refusal has a stale round by then. So a   *)
(* ballot that is refused after a wait is followed at once by one with     *)
(* priority, which skips some rounds. A request that has timed out less    *)
(* often gives way to it.                                                  *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Proposer,
    MaxRound,    \* a bound on the rounds in refusals
    MaxPriority  \* a bound on their priorities

\* proposer[p] has the highest `round' that p has seen, and the `phase' of its
\* ballot. The other fields are for the open request: its `timeouts', the
\* `cause' of the ballot, and whether that `givesWay'.
VARIABLE proposer

Max(m, n) == IF m > n THEN m ELSE n

Idle(round) == [round |-> round, phase |-> "idle", timeouts |-> 0,
                cause |-> "call", givesWay |-> FALSE]

RetriesTypeOK ==
    proposer \in [Proposer ->
        [round : Nat, phase : {"idle", "preparing", "accepting"},
         timeouts : Nat, cause : {"call", "timeout", "refusal"},
         givesWay : BOOLEAN]]

RetriesInit == proposer = [p \in Proposer |-> Idle(0)]

----------------------------------------------------------------------------
Priority(timeouts, cause) == IF cause = "refusal" THEN timeouts ELSE 0

\* The code's option skipFactor. A configuration may override it.
SkipFactor == 1

\* The rival may have used some rounds while the refusal was in flight.
Skip(priority) ==
    IF priority = 0 THEN 1
    ELSE SkipFactor * (IF priority < 3 THEN 2 ^ (priority + 1) ELSE 16)

Begin(p, round, timeouts, cause) ==
    proposer' = [proposer EXCEPT ![p] =
        [round |-> round + Skip(Priority(timeouts, cause)),
         phase |-> "preparing", timeouts |-> timeouts, cause |-> cause,
         givesWay |-> FALSE]]

IsBusy(p) == proposer[p].phase # "idle"

Call(p) == ~IsBusy(p) /\ Begin(p, proposer[p].round, 0, "call")

TimeOut(p) ==
    /\ IsBusy(p)
    /\ Begin(p, proposer[p].round, proposer[p].timeouts + 1, "timeout")

Propose(p) ==
    /\ proposer[p].phase = "preparing"
    /\ proposer' = [proposer EXCEPT ![p].phase = "accepting"]

\* Never twice in a row: proposers that never wait outbid each other for ever.
RetriesAtOnce(own) == own.phase = "preparing" /\ own.cause # "refusal"

\* An acceptor has promised a ballot with this round and priority.
Refuse(p, round, priority) ==
    LET own == proposer[p]
        known == Max(own.round, round)
        givesWay == own.givesWay \/ own.timeouts < priority
    IN  /\ IsBusy(p)
        /\ IF ~givesWay /\ RetriesAtOnce(own)
           THEN Begin(p, known, own.timeouts, "refusal")
           ELSE proposer' = [proposer EXCEPT ![p].round = known,
                                             ![p].givesWay = givesWay]

\* The request is answered, or its last attempt has failed.
End(p, round) ==
    /\ IsBusy(p)
    /\ proposer' = [proposer EXCEPT ![p] = Idle(Max(@.round, round))]

Crash(p) == proposer' = [proposer EXCEPT ![p] = Idle(0)]

RetriesNext ==
    \E p \in Proposer :
        \/ Call(p) \/ TimeOut(p) \/ Propose(p) \/ Crash(p)
        \/ \E round \in 0..MaxRound :
            \/ End(p, round)
            \/ \E priority \in 0..MaxPriority : Refuse(p, round, priority)

RetriesSpec == RetriesInit /\ [][RetriesNext]_proposer

============================================================================
