----------------------------- MODULE ClockSync -----------------------------
(***************************************************************************)
(* One client synchronizes a drifting clock with several time servers:     *)
(* NTP's offset estimate and clock filter (RFC 5905), Marzullo's           *)
(* intersection, and slewing.  Clients do not interact, so one suffices.   *)
(*                                                                         *)
(* Messages stay in their sets, so they can be lost, duplicated, and       *)
(* delayed by any amount in either direction.  A pause is time passing     *)
(* without a step.  The client's wall clock is not modelled, because the   *)
(* algorithm never reads it.                                               *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Server,       \* the time servers
    MaxFalse,     \* how many falsetickers the client allows for
    Falseticker,  \* the servers that really are wrong
    Lie,          \* the offsets from the true time that they may report
    Error,        \* the error that a server states
    Drift,        \* the oscillator gains or loses at most 1 tick in Drift
    Slew,         \* slewing corrects 1 tick in Slew
    MaxTime, MaxEpoch, MaxPoll,     \* bounds; MaxPoll is for each epoch
    None

ASSUME Falseticker \subseteq Server /\ Cardinality(Server) > 2 * MaxFalse
ASSUME Drift >= 2 /\ Slew >= 1

VARIABLES
    real,         \* the true time
    up,           \* whether the client runs
    epoch,        \* how often it has started
    oscillator,   \* its time since then, in units of 1/Drift tick
    requests,     \* the requests sent, each to all servers
    replies,      \* the replies sent
    samples,      \* the best sample of each server that has replied
    slew,         \* the correction of the monotonic clock, or None
    reading       \* what now() returns; a function of the other variables

vars == <<real, up, epoch, oscillator, requests, replies, samples, slew,
          reading>>

Ceil(a, b) == (a + b - 1) \div b
Max(a, b) == IF a > b THEN a ELSE b
Min(a, b) == IF a < b THEN a ELSE b

\* The monotonic clock.
local == oscillator \div Drift

(***************************************************************************)
(* From samples to a reading                                               *)
(***************************************************************************)
\* The offset assumes that request and reply took equally long.
SampleOf(m) ==
    [server |-> m.source, sent |-> m.origin, delay |-> local - m.origin,
     offset |-> ((m.time - m.origin) + (m.time - local)) \div 2]

\* All of the delay may have been in one direction.
Asymmetry(x) == Ceil(x.delay, 2)
Dispersion(x) == Ceil(local - x.sent + 1, Drift - 1)
Distance(x) == Error + Asymmetry(x) + 1 + Dispersion(x)

Earliest(x) == local + x.offset - Distance(x)
Latest(x) == local + x.offset + Distance(x)

\* The ends of the intervals of S that lie in at least n of them.
Covered(S, n) ==
    LET spans == {<<Earliest(x), Latest(x), x.server>> : x \in S}
    IN {p \in {i[1] : i \in spans} \cup {i[2] : i \in spans} :
            Cardinality({i \in spans : i[1] <= p /\ p <= i[2]}) >= n}

\* Marzullo: the true time lies in all but MaxFalse of the intervals.
Intersection(S) ==
    LET points == Covered(S, Cardinality(S) - MaxFalse)
    IN IF Covered(S, MaxFalse + 1) = {} \/ points = {} THEN None
       ELSE [earliest |-> CHOOSE p \in points : \A q \in points : p <= q,
             latest |-> CHOOSE p \in points : \A q \in points : p >= q]

Correction ==
    LET moves == (local \div Slew) - (slew.since \div Slew)
    IN Max(slew.offset - moves, Min(slew.offset + moves, slew.target))

Reading ==
    LET i == Intersection(samples)
    IN IF i = None \/ slew = None THEN None
       ELSE [earliest |-> i.earliest, latest |-> i.latest,
             time |-> local + Correction]

TypeOK ==
    /\ real \in 0..MaxTime /\ up \in BOOLEAN /\ epoch \in 1..MaxEpoch
    /\ \A x, y \in samples : x.server = y.server => x = y
    /\ \A x \in samples : x.server \in Server /\ x.sent + x.delay <= local

Init ==
    /\ real = 0 /\ up = TRUE /\ epoch = 1 /\ oscillator = 0
    /\ requests = {[epoch |-> 1, origin |-> 0]}
    /\ replies = {} /\ samples = {} /\ slew = None /\ reading = None

(***************************************************************************)
(* Actions                                                                 *)
(***************************************************************************)
Poll ==
    /\ up
    /\ Cardinality({r \in requests : r.epoch = epoch}) < MaxPoll
    /\ requests' = requests \cup {[epoch |-> epoch, origin |-> local]}
    /\ UNCHANGED <<real, up, epoch, oscillator, replies, samples, slew,
                   reading>>

Offsets(s) == IF s \in Falseticker THEN Lie ELSE (-Error)..Error

Reply(s, r, offset) ==
    /\ replies' = replies \cup {[source |-> s, epoch |-> r.epoch,
                                 origin |-> r.origin, time |-> real + offset]}
    /\ UNCHANGED <<real, up, epoch, oscillator, requests, samples, slew,
                   reading>>

IsCurrent(m) == m.epoch = epoch

\* Only the first correction is a step.
Steered(target) ==
    [since |-> local, target |-> target,
     offset |-> IF slew = None THEN target ELSE Correction]

\* A sample may give way to a worse one that is this much newer.
MaxAge == 240

\* Sample x is too old, or contradicts the newer y.  Its server may have been
\* wrong, and repaired since.
Outdates(y, x) ==
    \/ y.sent >= x.sent + MaxAge
    \/ y.sent > x.sent /\ (Latest(y) < Earliest(x) \/ Latest(x) < Earliest(y))

ReceiveReply(m) ==
    LET known == {x \in samples : x.server = m.source}
        sampled == (samples \ known) \cup {SampleOf(m)}
        i == Intersection(sampled)
    IN /\ up
       /\ IsCurrent(m)
       /\ \A x \in known :
              Distance(SampleOf(m)) <= Distance(x) \/ Outdates(SampleOf(m), x)
       /\ samples' = sampled
       /\ slew' = IF i = None THEN slew
                  ELSE Steered(((i.earliest + i.latest) \div 2) - local)
       /\ UNCHANGED <<real, up, epoch, oscillator, requests, replies>>
       /\ reading' = Reading'

Gains(ticks) == (ticks * (Drift - 1))..(ticks * (Drift + 1))

Elapse(ticks, gain) ==
    /\ real' = real + ticks
    /\ oscillator' = IF up THEN oscillator + gain ELSE 0
    /\ UNCHANGED <<up, epoch, requests, replies, samples, slew>>
    /\ reading' = Reading'

Crash ==
    /\ up /\ epoch < MaxEpoch
    /\ up' = FALSE /\ oscillator' = 0
    /\ samples' = {} /\ slew' = None /\ reading' = None
    /\ UNCHANGED <<real, epoch, requests, replies>>

Restart ==
    /\ ~up
    /\ up' = TRUE /\ epoch' = epoch + 1
    /\ UNCHANGED <<real, oscillator, requests, replies, samples, slew, reading>>

Next ==
    \/ Poll
    \/ \E s \in Server, r \in requests : \E o \in Offsets(s) : Reply(s, r, o)
    \/ \E m \in replies : ReceiveReply(m)
    \/ \E ticks \in 1..(MaxTime - real) :
           \E gain \in Gains(ticks) : Elapse(ticks, gain)
    \/ Crash \/ Restart

Spec == Init /\ [][Next]_vars

\* A client that has no sample of a correct server gets one.
Lacks(s) == \A x \in samples : x.server # s
Fairness ==
    /\ WF_vars(Restart)
    /\ \A s \in Server \ Falseticker :
          /\ WF_vars(Lacks(s) /\ Poll)
          /\ WF_vars(Lacks(s) /\ \E r \in requests : Reply(s, r, 0))
          /\ WF_vars(Lacks(s) /\
                     \E m \in replies : m.source = s /\ ReceiveReply(m))

FairSpec == Spec /\ Fairness

(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
\* The interval contains the true time.
IntervalContainsRealInv ==
    reading # None => reading.earliest <= real /\ real <= reading.latest

\* Once all servers have replied, a falseticker cannot widen the interval
\* beyond those of the correct servers.
ErrorBoundInv ==
    reading # None /\ Cardinality(samples) = Cardinality(Server) =>
        LET correct == {x \in samples : x.server \notin Falseticker}
        IN /\ \E x \in correct : Earliest(x) <= reading.earliest
           /\ \E x \in correct : Latest(x) >= reading.latest

Runs == reading # None /\ reading' # None

\* The slewed clock never goes back.
MonotonicNeverBackProp == [][Runs => reading'.time >= reading.time]_vars

\* It gains or loses at most one tick in Slew against the monotonic clock.
SlewRateBoundProp ==
    [][Runs => LET passed == local' - local
                   most == Ceil(passed, Slew)
               IN (reading'.time - reading.time) - passed \in (-most)..most
      ]_vars

\* A reply never makes the bound of a correct server worse, unless it
\* replaces a sample that is too old.
SyncNeverWidensProp ==
    [][oscillator' = oscillator =>
          \A x \in samples, y \in samples' :
              x.server = y.server /\ x.server \notin Falseticker =>
                  Distance(y) <= Distance(x) \/ y.sent >= x.sent + MaxAge]_vars

\* The clock is eventually synchronized, and stays so.
EventuallySynchronizedProp == <>[](reading # None)

TrueTime == INSTANCE TrueTime
RefinesTrueTime == TrueTime!Spec

=============================================================================
