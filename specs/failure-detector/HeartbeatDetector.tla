-------------------------- MODULE HeartbeatDetector --------------------------
(***************************************************************************)
(* An eventually perfect failure detector: Chandra and Toueg, "Unreliable  *)
(* failure detectors for reliable distributed systems", JACM 43, 1996.     *)
(* Every process sends heartbeats.  An observer suspects a process whose   *)
(* silence has reached a timeout.                                          *)
(*                                                                         *)
(* Any estimator may choose the timeouts; the code uses phi accrual. The   *)
(* one rule is that a timeout exceeds the number of false positives so     *)
(* far, so that false positives cannot continue forever.                   *)
(*                                                                         *)
(* The network is partially synchronous: from the global stabilization     *)
(* time on, at most Gap ticks pass between two heartbeats of a live        *)
(* process.  The observer knows neither that time nor Gap.  There is one   *)
(* observer here, and ticks are those of its clock.                        *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Process,  \* the processes that are observed
    Gap,      \* the longest silence of a live process, once stable
    MaxInc    \* a bound: how often a process starts

VARIABLES
    up,         \* the processes that are running
    inc,        \* inc[p]: the incarnation of p, which counts its starts
    isStable,   \* whether the global stabilization time has come
    known,      \* known[p]: the last incarnation that was received, or 0
    silence,    \* silence[p]: ticks since the last heartbeat of p
    timeout,    \* timeout[p]: the silence at which p is suspected
    mistakes,   \* mistakes[p]: the false positives about p
    suspected   \* the processes that the observer suspects

system == <<up, inc, isStable>>
observer == <<known, silence, timeout, mistakes, suspected>>
vars == <<system, observer>>

\* All larger numbers of ticks count as this one.
MaxTicks == Gap + 1
Min(m, n) == IF m < n THEN m ELSE n
All(n) == [p \in Process |-> n]

TypeOK ==
    /\ up \subseteq Process
    /\ inc \in [Process -> 1..MaxInc]
    /\ isStable \in BOOLEAN
    /\ known \in [Process -> 0..MaxInc]
    /\ silence \in [Process -> 0..MaxTicks]
    /\ timeout \in [Process -> 1..MaxTicks]
    /\ mistakes \in [Process -> 0..Gap]
    /\ suspected \subseteq Process

Init ==
    /\ up = Process /\ inc = All(1) /\ isStable = FALSE
    /\ known = All(0) /\ silence = All(0) /\ timeout = All(1)
    /\ mistakes = All(0) /\ suspected = {}

----------------------------------------------------------------------------
Elapse(ticks) ==
    /\ isStable => \A p \in up : silence[p] + ticks <= Gap
    /\ silence' = [p \in Process |-> Min(silence[p] + ticks, MaxTicks)]
    /\ UNCHANGED <<system, known, timeout, mistakes, suspected>>

Suspect(p) ==
    /\ p \notin suspected
    /\ silence[p] >= timeout[p]
    /\ suspected' = suspected \cup {p}
    /\ UNCHANGED <<system, known, silence, timeout, mistakes>>

Learn(count) == Min(count + 1, Gap)

\* A heartbeat of incarnation n arrives, and the observer chooses the next
\* timeout.  To have suspected a process that has restarted was no mistake.
Hear(p, n, next) ==
    LET count == IF p \in suspected /\ n = known[p]
                 THEN Learn(mistakes[p]) ELSE mistakes[p]
    IN  /\ known[p] <= n /\ n <= inc[p]
        /\ isStable => p \in up
        /\ next > count
        /\ known' = [known EXCEPT ![p] = n]
        /\ silence' = [silence EXCEPT ![p] = 0]
        /\ timeout' = [timeout EXCEPT ![p] = next]
        /\ mistakes' = [mistakes EXCEPT ![p] = count]
        /\ suspected' = suspected \ {p}
        /\ UNCHANGED system

----------------------------------------------------------------------------
Crash(p) ==
    /\ p \in up
    /\ up' = up \ {p}
    /\ UNCHANGED <<inc, isStable, observer>>

Restart(p) ==
    /\ p \notin up
    /\ inc[p] < MaxInc
    /\ up' = up \cup {p}
    /\ inc' = [inc EXCEPT ![p] = @ + 1]
    /\ UNCHANGED <<isStable, observer>>

\* The observer crashes, and forgets everything.
Forget ==
    /\ ~isStable
    /\ known' = All(0) /\ silence' = All(0) /\ timeout' = All(1)
    /\ mistakes' = All(0) /\ suspected' = {}
    /\ UNCHANGED system

Stabilize ==
    /\ ~isStable
    /\ isStable' = TRUE
    /\ UNCHANGED <<up, inc, observer>>

----------------------------------------------------------------------------
Time == \E ticks \in 1..MaxTicks : Elapse(ticks)
Heartbeat(p) == \E n \in 1..MaxInc, next \in 1..MaxTicks : Hear(p, n, next)

Next ==
    \/ Time \/ Stabilize
    \/ \E p \in Process : Suspect(p) \/ Heartbeat(p)
    \/ Forget \/ \E p \in Process : Crash(p) \/ Restart(p)

Fairness ==
    /\ WF_vars(Time) /\ WF_vars(Stabilize)
    /\ \A p \in Process : WF_vars(Suspect(p)) /\ WF_vars(Heartbeat(p))

Spec == Init /\ [][Next]_vars /\ Fairness

----------------------------------------------------------------------------
\* Eventually every crashed process is suspected forever.
StrongCompletenessProp ==
    \A p \in Process : <>[](p \notin up => p \in suspected)

\* Eventually no live process is suspected.
EventualStrongAccuracyProp ==
    \A p \in Process : <>[](p \in up => p \notin suspected)

\* Expected to fail: before stabilization there are false positives.
DebugFalsePositive == up \cap suspected = {}

============================================================================
