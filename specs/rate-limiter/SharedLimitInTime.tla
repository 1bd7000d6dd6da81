------------------------- MODULE SharedLimitInTime -------------------------
(***************************************************************************)
(* SharedLimit.tla with ticks and a history of what has passed. All        *)
(* limiters together refine one rate limit, whose burst exceeds that of    *)
(* the store's bucket by their shares.                                     *)
(***************************************************************************)
EXTENDS SharedLimit, FiniteSets

CONSTANTS
    MaxTime,    \* a bound on the ticks
    MaxCrash    \* a bound on the crashes of limiters

VARIABLES
    passed,    \* passed[t]: the tokens that passed in tick t
    opened,     \* the limiters that have failed open in this tick
    crashes    \* how many limiters have crashed

time == <<passed, opened, crashes>>

TimeInit ==
    /\ Init
    /\ passed = <<0>>
    /\ opened = {}
    /\ crashes = 0

Pass(n) ==
    /\ \E l \in Limiter : Take(l, n) \/ TakeAlone(l, n)
    /\ passed' = [passed EXCEPT ![Len(passed)] = @ + n]
    /\ UNCHANGED <<opened, crashes>>

Tick ==
    /\ Len(passed) <= MaxTime
    /\ Fill \/ (missing = 0 /\ UNCHANGED vars)
    /\ passed' = Append(passed, 0)
    /\ opened' = {}
    /\ UNCHANGED crashes

\* A limiter fails open at most once in a tick.
TimeOut(l) ==
    /\ l \notin opened
    /\ FailOpen(l)
    /\ opened' = opened \cup {l}
    /\ UNCHANGED <<passed, crashes>>

CrashLimiter(l) ==
    /\ crashes < MaxCrash
    /\ Crash(l)
    /\ crashes' = crashes + 1
    /\ UNCHANGED <<passed, opened>>

Untimed ==
    /\ \/ \E l \in Limiter :
            Report(l) \/ Refill(l) \/ \E i \in 1..MaxReport : Count(l, i)
       \/ Restart
    /\ UNCHANGED time

TimeNext ==
    \/ \E n \in 1..(Share + Alone) : Pass(n)
    \/ \E l \in Limiter : TimeOut(l) \/ CrashLimiter(l)
    \/ Tick
    \/ Untimed

TimeSpec == TimeInit /\ [][TimeNext]_<<vars, time>>

----------------------------------------------------------------------------
Limiters == Cardinality(Limiter)

\* Each start of a limiter adds a share, and each tick without the store adds a
\* fallback quota.
RateLimit == INSTANCE RateLimit WITH
    Burst <- Burst + Limiters * (Share + 2 * Alone) + MaxCrash * Share,
    Gain <- Gain + Limiters * Alone * Cost

RefinesRateLimit == RateLimit!Spec

\* Expected to fail: more can pass than through one bucket.
DebugExact ==
    \A t \in 1..Len(passed) :
        RateLimit!Since[t] * Cost <= Full + (Len(passed) - t) * Gain

============================================================================
