---------------------------- MODULE HostHealth -----------------------------
(***************************************************************************)
(* Two further conditions on the steps of Rollout.tla. A host that has not *)
(* passed a recent health check counts against Spare, like an unavailable  *)
(* pod in a rolling update of Kubernetes. And a host in a crash loop does  *)
(* not pass the gate, although each crash wipes its count of errors.       *)
(*                                                                         *)
(* Checks and restarts are arbitrary here. FailingHosts.tla says where     *)
(* they come from, and has the properties.                                 *)
(***************************************************************************)
EXTENDS Rollout

CONSTANTS
    ChecksHealth, \* are hosts checked before an upgrade?
    Periods       \* the timer periods for which a health check is valid

VARIABLES
    valid,    \* valid[h]: the periods for which h's last check still counts
    restarts, \* restarts[h]: since the last upgrade of h, up to Loop; durable
    stable    \* the hosts that have reported no crash loop in this phase

health == <<valid, restarts, stable>>

\* This many restarts are a crash loop.
Loop == 2

Unchecked == [h \in Host |-> 0]

HealthInit ==
    Init /\ valid = Unchecked /\ restarts = [h \in Host |-> 0] /\ stable = {}

\* A host that is down must not keep a bad version on the others, so a rollback
\* checks nothing.
IsChecking == ChecksHealth /\ phase = "install"

PassCheck(h) ==
    /\ IsChecking
    /\ valid' = [valid EXCEPT ![h] = Periods]
    /\ UNCHANGED <<vars, restarts, stable>>

\* A period of the orchestrator's timer ends.
Tick ==
    /\ valid' = [h \in Host |-> IF valid[h] = 0 THEN 0 ELSE valid[h] - 1]
    /\ UNCHANGED <<vars, restarts, stable>>

\* A fault: the orchestrator crashes.
Forget == valid' = Unchecked /\ UNCHANGED <<vars, restarts, stable>>

\* Only restarts after an upgrade count.
Restart(h) ==
    /\ restarts' = [restarts EXCEPT ![h] =
        IF done[h] = 0 \/ @ = Loop THEN @ ELSE @ + 1]
    /\ UNCHANGED <<vars, valid, stable>>

ReportStable(h) ==
    /\ phase \in Forward
    /\ restarts[h] < Loop
    /\ stable' = stable \cup {h}
    /\ UNCHANGED <<vars, valid, restarts>>

IsOutOfService(h) == Busy(h) \/ (IsChecking /\ valid[h] = 0)

IsOrdered(h) == orders'[h] # orders[h]
PassesGate == wave' > wave \/ good' # good
AllStable == Reached \subseteq stable

RolloutStep ==
    /\ Next
    /\ \A h \in Host : IsOrdered(h) =>
        Cardinality({g \in Host \ {h} : IsOutOfService(g)}) < Spare
    /\ PassesGate => AllStable
    /\ valid' = IF phase' = phase THEN valid ELSE Unchecked
    /\ stable' = IF phase' = phase THEN stable ELSE {}
    /\ restarts' =
        [h \in Host |-> IF done'[h] = done[h] THEN restarts[h] ELSE 0]

HealthNext ==
    \/ RolloutStep \/ Tick \/ Forget
    \/ \E h \in Host : PassCheck(h) \/ Restart(h) \/ ReportStable(h)

HealthSpec == HealthInit /\ [][HealthNext]_<<vars, health>>

============================================================================
