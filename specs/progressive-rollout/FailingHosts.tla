--------------------------- MODULE FailingHosts ----------------------------
(***************************************************************************)
(* HostHealth.tla with hosts that go down, and with a version that crashes *)
(* on every request. The answer to a health check is assumed to arrive     *)
(* within its period, and each host to get at least two requests in the    *)
(* bake time.                                                              *)
(***************************************************************************)
EXTENDS HostHealth

CONSTANTS
    Fragile,  \* the hosts that may go down
    Crashing  \* the hosts at which a new version crashes on every request

\* downFor[h]: 0 if h is up, or else the periods in which it has been down.
VARIABLE downFor

all == <<vars, health, downFor>>

FailingInit == HealthInit /\ downFor = [h \in Host |-> 0]

GoDown(h) ==
    /\ downFor[h] = 0
    /\ downFor' = [downFor EXCEPT ![h] = 1]
    /\ UNCHANGED <<vars, health>>

ComeBack(h) ==
    /\ downFor[h] > 0
    /\ downFor' = [downFor EXCEPT ![h] = 0]
    /\ Restart(h)

Elapse ==
    /\ Tick
    /\ downFor' = [h \in Host |->
        IF downFor[h] \in 1..Periods THEN downFor[h] + 1 ELSE downFor[h]]

\* The host is up again before anybody can notice.
CrashOnRequest(h) == h \in Crashing /\ Runs(h) # good /\ Restart(h)

HasHadRequests == \A h \in Reached \cap Crashing : restarts[h] = Loop

FailingNext ==
    \/ Elapse
    \/ \E h \in Fragile : GoDown(h) \/ ComeBack(h)
    \/ /\ \/ RolloutStep /\ (phase' = "judge" => HasHadRequests)
          \/ \E h \in Host :
                \/ CrashOnRequest(h)
                \/ downFor[h] = 0 /\ (PassCheck(h) \/ ReportStable(h))
       /\ UNCHANGED downFor

FailingSpec == FailingInit /\ [][FailingNext]_all

----------------------------------------------------------------------------
\* No upgrade begins while Spare other hosts are being upgraded, or have been
\* down for longer than a health check is valid.
DownHostsCountProp ==
    [][\A h \in Host : phase = "install" /\ IsOrdered(h) =>
        Cardinality({g \in Host \ {h} : Busy(g) \/ downFor[g] > Periods})
            < Spare]_all

\* A version that crashes in one wave reaches no later wave, and is not
\* accepted.
CrashLoopStopsProp == [][PassesGate => Reached \cap Crashing = {}]_all

============================================================================
