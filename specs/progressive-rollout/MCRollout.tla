----------------------------- MODULE MCRollout -----------------------------
(***************************************************************************)
(* The waves, and the faulty definitions that the MCRolloutBroken*.cfg     *)
(* substitute.                                                             *)
(***************************************************************************)
EXTENDS RolloutProperties

CONSTANTS h1, h2, h3

OneAlone == <<{h1}>>
OneByOne == <<{h1}, {h2}>>
TwoAtOnce == <<{h1, h2}>>
OneThenTwo == <<{h1}, {h2, h3}>>
ThreeWaves == <<{h1}, {h2}, {h3}>>

NoBugs == {{}}
FailsFirst == {{h1}}
Anywhere == {{}} \cup {{h} : h \in Host}

\* Disables GiveUp: every report arrives in time.
Never == FALSE

Always == TRUE

----------------------------------------------------------------------------
\* Missing data is read as healthy.
NoUnhealthyReport == \A h \in Host : <<h, FALSE>> \notin reports

\* Reports from before the end of the bake time count too.
JudgeByOldReports ==
    /\ phase = "bake"
    /\ phase' = "judge"
    /\ UNCHANGED <<wave, good, newest, fails, orders, drains, done, reports>>

\* The error rate is taken over all hosts, most of which are healthy.
MostAreHealthy ==
    /\ reports # {}
    /\ 2 * Cardinality({r \in reports : r[2]}) >= Cardinality(reports)
    /\ \A h \in Reached : \E r \in reports : r[1] = h

\* One host is overlooked.
AllButOneConverged ==
    \E one \in Host : \A h \in Host \ {one} :
        Told(h) = Wanted(h) /\ ~Busy(h)

\* A new version goes to all hosts, whatever the wave.
WantedEverywhere(h) == IF phase \in Forward THEN newest ELSE good

\* All hosts of a wave are upgraded at once.
OrderAtOnce(h) ==
    /\ Told(h) # Wanted(h)
    /\ orders' = [orders EXCEPT ![h] = Append(@, Wanted(h))]
    /\ UNCHANGED <<plan, drains, done, reports>>

\* An outdated order is executed.
DrainAgain(h, n) ==
    /\ n \in 1..Len(orders[h])
    /\ n # done[h] /\ n # drains[h]
    /\ drains' = [drains EXCEPT ![h] = n]
    /\ UNCHANGED <<plan, orders, done, reports>>

=============================================================================
