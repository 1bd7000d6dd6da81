---------------------------- MODULE MCAutoscaler ----------------------------
(***************************************************************************)
(* Bounds for model checking Autoscaler, and the bugs that the Broken      *)
(* configurations plant.                                                   *)
(***************************************************************************)
EXTENDS Autoscaler

\* A user creates the set.  After that, only its status is written.
CreateOnce == IF Replicas = Absent THEN 1..MaxReplicas ELSE {Replicas}

\* Pods start and stop one by one.
Following ==
    IF ready < Replicas THEN {ready + 1}
    ELSE IF ready > Larger(Replicas, 0) THEN {ready - 1} ELSE {}

\* For refinement: a set of two replicas is created, and gets one ready pod.
CreateTwo == IF Replicas = Absent THEN {2} ELSE {}
OneReady == IF Version = 1 THEN {} ELSE {1}
CreateTwice ==
    IF Version = 2 /\ ready > 0 THEN {Absent} ELSE CreateTwo
UpToFour == Version <= 4
NoSteps == FALSE

\* No two samples in a row are below the peak.
Flapping ==
    IF window # <<>> /\ window[Len(window)] < Needed(Peak) THEN {Peak} ELSE Load

-----------------------------------------------------------------------------
\* The mean usage of the ready pods is multiplied by the desired replicas.
FromDesired(load) == Clamped(Ceil(Cached * load, ready * Target))

\* Every recommendation is followed at once.
Unstabilized(samples) == samples[Len(samples)]

=============================================================================
