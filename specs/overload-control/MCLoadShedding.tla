--------------------------- MODULE MCLoadShedding ---------------------------
(***************************************************************************)
(* Symmetry and bounds for MCLoadShedding*.cfg, and the faulty definitions *)
(* that the Broken configurations substitute.                              *)
(***************************************************************************)
EXTENDS LoadShedding, TLC

Symmetric == Permutations(Urgent) \cup Permutations(Other)

Never == FALSE /\ UNCHANGED vars
NeverOf(r) == Never

\* Clients without a timeout.
AnswerInTime == {"ok", "failed"}

\* Without ticks, capacity always frees up before a request expires, as it does
\* under low load. Then requests of low priority are served too.
LowClassEventuallyServedProp ==
    \A r \in Other : place[r] = "line" ~> place[r] = "done"

----------------------------------------------------------------------------
\* Priority is ignored.
BeforeByAge(queue, i, j) == IF IsStanding THEN i > j ELSE i < j

\* The queue is unbounded.
NeverFull == FALSE

\* Queueing time exceeds its bound.
Endless == LongWait + 2

\* The queue never leaves LIFO mode.
StandingOn == standing

\* Requests are admitted beyond the limit.
HandOnAnyway(r) ==
    /\ line # <<>>
    /\ r = line[First(line)].request
    /\ line' = Without(line, First(line))
    /\ place' = [place EXCEPT ![r] = "inside"]
    /\ standing' = StandingAfter
    /\ UNCHANGED told

=============================================================================
