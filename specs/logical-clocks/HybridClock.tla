---------------------------- MODULE HybridClock ----------------------------
(***************************************************************************)
(* A hybrid logical clock is a logical clock that stays near to real time. *)
(* Kulkarni, Demirbas, Madappa, Avva and Leone, "Logical Physical Clocks", *)
(* OPODIS 2014. It shows the largest physical time that its process knows  *)
(* of, and counts the events with that same time.                          *)
(*                                                                         *)
(* Correct physical clocks have a bounded skew. A process ignores a time   *)
(* that is too far ahead for any correct clock, but accepts the message    *)
(* that carries it.                                                        *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Process,
    Faulty,     \* the processes with faulty physical clocks
    Drift,      \* the largest skew between correct clocks
    MaxTime,    \* bounds: the last time that a physical clock shows,
    MaxCount    \* and the largest count

VARIABLES
    now,     \* now[p]: the physical clock of p
    hybrid,  \* hybrid[p]: the hybrid clock of the last event of p
    sent     \* the hybrid clocks of all messages ever sent

vars == <<now, hybrid, sent>>

Correct == Process \ Faulty
Timestamp == [time : 0..MaxTime, count : Nat]

TypeOK ==
    /\ now \in [Process -> 0..MaxTime]
    /\ hybrid \in [Process -> Timestamp]
    /\ sent \subseteq Timestamp

Init ==
    /\ now = [p \in Process |-> 0]
    /\ hybrid = [p \in Process |-> [time |-> 0, count |-> 0]]
    /\ sent = {}

----------------------------------------------------------------------------
IsBefore(a, b) ==
    \/ a.time < b.time
    \/ a.time = b.time /\ a.count < b.count

\* The clock of the next event of a process whose physical clock shows t.
After(last, t) ==
    IF t > last.time
    THEN [time |-> t, count |-> 0]
    ELSE [last EXCEPT !.count = @ + 1]

IsWithinSkew(p, heard) == heard.time <= now[p] + Drift

----------------------------------------------------------------------------
\* Correct clocks stay within the skew of each other.
Tick(p) ==
    /\ now[p] < MaxTime
    /\ p \in Correct => \A q \in Correct : now[p] < now[q] + Drift
    /\ now' = [now EXCEPT ![p] = @ + 1]
    /\ UNCHANGED <<hybrid, sent>>

\* A physical clock is set.
Jump(p) ==
    /\ p \in Faulty
    /\ \E t \in 0..MaxTime : now' = [now EXCEPT ![p] = t]
    /\ UNCHANGED <<hybrid, sent>>

Send(p) ==
    LET next == After(hybrid[p], now[p])
    IN  /\ next.count <= MaxCount
        /\ hybrid' = [hybrid EXCEPT ![p] = next]
        /\ sent' = sent \cup {next}
        /\ UNCHANGED now

Receive(p, heard) ==
    LET isLater == IsBefore(hybrid[p], heard) /\ IsWithinSkew(p, heard)
        next == After(IF isLater THEN heard ELSE hybrid[p], now[p])
    IN  /\ heard \in sent
        /\ next.count <= MaxCount
        /\ hybrid' = [hybrid EXCEPT ![p] = next]
        /\ UNCHANGED <<now, sent>>

\* The hybrid clock survives a crash: its last time is on disk.
Restart(p) == UNCHANGED vars

Next ==
    \E p \in Process :
        \/ Tick(p) \/ Jump(p) \/ Send(p) \/ Restart(p)
        \/ \E heard \in sent : Receive(p, heard)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
HasEvent(p) == hybrid'[p] # hybrid[p]

\* A clock never goes back.
MonotoneProp == [][\A p \in Process : HasEvent(p) =>
    IsBefore(hybrid[p], hybrid'[p])]_vars

\* An event is later than the message that it receives, unless the time of that
\* message is ignored.
CausalProp == [][\A p \in Process : \A heard \in sent :
    Receive(p, heard) /\ IsWithinSkew(p, heard)
        => IsBefore(heard, hybrid'[p])]_vars

\* At each event of a process whose clock is correct, its hybrid clock shows
\* its physical time, or a later one that a correct clock may already show.
BoundProp == [][\A p \in Correct : HasEvent(p) =>
    hybrid'[p].time \in now[p]..(now[p] + Drift)]_vars

\* Expected to fail: between events the physical clock runs ahead.
DebugNeverBehind == \A p \in Process : hybrid[p].time >= now[p]

============================================================================
