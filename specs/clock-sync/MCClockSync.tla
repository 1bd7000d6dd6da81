---------------------------- MODULE MCClockSync ----------------------------
(***************************************************************************)
(* Bounds for model checking ClockSync, and the bugs that the Broken       *)
(* configurations plant.                                                   *)
(***************************************************************************)
EXTENDS ClockSync

\* A lie that overlaps the correct intervals, and one that does not.
SomeLies == {3, 9}
RefineLies == {0, 3, 9}
AnyLie == (-1000)..1000

NoDrift(ticks) == {ticks * Drift}
ExtremeDrift(ticks) == {ticks * (Drift - 1), ticks * (Drift + 1)}

\* A server answers each request once.  The reply may still arrive often.
OneReplyEach ==
    \A m, n \in replies :
        m.source = n.source /\ m.epoch = n.epoch /\ m.origin = n.origin
            => m = n

\* Reachable: the estimate is wrong although the server is exact.
DebugAsymmetricDelay == reading # None => reading.time = real

\* Reachable: a falseticker's interval is disjoint from the result.
DebugFalsetickerOutvoted ==
    reading # None => \A x \in samples : Earliest(x) <= reading.latest

-----------------------------------------------------------------------------
\* The error does not grow with the age of a sample.
NoDispersion(x) == 1

\* The offset is trusted, as if the delay were symmetric.
NoAsymmetry(x) == 0

\* The intervals are averaged instead of intersected.
RECURSIVE Sum(_)
Sum(S) == IF S = {} THEN 0
          ELSE LET x == CHOOSE y \in S : TRUE IN x.offset + Sum(S \ {x})
Average(S) ==
    IF Cardinality(S) < Cardinality(Server) THEN None
    ELSE LET mean == local + (Sum(S) \div Cardinality(S))
             radius == Distance(CHOOSE x \in S : TRUE)
         IN [earliest |-> mean - radius, latest |-> mean + radius]

\* Every correction is a step.
Stepped(target) == [since |-> local, target |-> target, offset |-> target]

\* A reply from before a restart is accepted.
AnyEpoch(m) == m.origin <= local

\* Ages are measured on a clock that can be set back, as at a leap second.
SetBack(ticks) == {ticks * Drift, -oscillator}

\* The oscillator is slower than its specification.
Stopped(ticks) == {0}

=============================================================================
