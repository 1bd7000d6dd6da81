---------------------------- MODULE MCBadVersion ----------------------------
(***************************************************************************)
(* A rollback, as the users of the hosts see it. The property reads only   *)
(* the versions that the hosts run, and not the orchestrator's plan.       *)
(***************************************************************************)
EXTENDS MCRollout

\* Waves in which a failure can hide behind a healthy host, before the last.
TwoThenOne == <<{h1, h2}, {h3}>>

\* A version that fails somewhere eventually runs on no host, and stays away.
BadVersionLeavesProp ==
    \A v \in 1..Releases :
        newest = v /\ fails # {} ~> [](\A h \in Host : Runs(h) # v)

-----------------------------------------------------------------------------
\* A rollback leaves the earlier waves as they are.
WantedByLastWave(h) ==
    IF phase \in Forward /\ h \in Reached THEN newest
    ELSE IF \E w \in 1..(wave - 1) : h \in Wave[w] THEN Told(h) ELSE good

\* One healthy host passes its wave.
OneIsHealthy == \E h \in Wave[wave] : <<h, TRUE>> \in reports

=============================================================================
