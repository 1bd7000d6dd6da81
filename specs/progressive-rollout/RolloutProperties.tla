------------------------- MODULE RolloutProperties -------------------------
(***************************************************************************)
(* The properties of Rollout.tla.                                          *)
(***************************************************************************)
EXTENDS Rollout

\* At most two versions run during a rollout, and one between rollouts.
AtMostTwoVersionsInv ==
    \A h \in Host :
        Runs(h) \in IF phase = "steady" THEN {good} ELSE {good, newest}

\* A version that fails in some wave comes to no later one.
BlastRadiusLeWaveInv ==
    \A w \in DOMAIN Wave : \A h \in Wave[w] :
        good # newest /\ Runs(h) = newest =>
            \A earlier \in 1..(w - 1) : Wave[earlier] \cap fails = {}

CapacityFloorInv == Cardinality({h \in Host : drains[h] # 0}) <= Spare

\* A wave that passes the gate has baked, and is healthy.
GateUsesFreshDataProp ==
    [][wave' > wave \/ good' # good => Reached \cap fails = {}]_vars

\* For models without GiveUp, in which every report arrives in time.
GoodVersionReachesAllProp ==
    \A v \in Version : newest = v /\ fails = {} ~> good >= v

BadVersionRolledBackProp ==
    phase \in Forward /\ fails # {} ~> phase = "steady" /\ good # newest

CarefulRelease == INSTANCE CarefulRelease WITH
    opened <- IF phase = "steady" THEN 0 ELSE wave,
    runs   <- [h \in Host |-> Runs(h)]

RefinesCarefulRelease == CarefulRelease!Spec

----------------------------------------------------------------------------
\* Expected to fail: a host is about to obey an order that is out of date ...
DebugLateOrder == \A h \in Host : drains[h] \in {0, Len(orders[h])}

\* ... and if a version fails at the last host alone, every host gets it.
DebugFailsLast ==
    ~(fails # {} /\ good # newest /\ \A h \in Host : Runs(h) = newest)

=============================================================================
