--------------------------- MODULE MCTokenBucket ---------------------------
(***************************************************************************)
(* Definitions for MCTokenBucket*.cfg, among them the faulty ones that the *)
(* Broken configurations substitute.                                       *)
(***************************************************************************)
EXTENDS TokenBucket

\* The bucket uses a wall clock, which may jump back.
TickOrSetBack ==
    /\ Len(passed) <= MaxTime
    /\ now' \in {now + 1, 0}
    /\ passed' = Append(passed, 0)
    /\ UNCHANGED fullAt

\* The cost of a token is rounded down to whole ticks.
FullAfterRounded(n) ==
    (IF fullAt > now * Gain THEN fullAt ELSE now * Gain)
        + n * (Cost \div Gain) * Gain

============================================================================
