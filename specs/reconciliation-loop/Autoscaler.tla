----------------------------- MODULE Autoscaler -----------------------------
(***************************************************************************)
(* A second control loop sets the desired replicas of one set from the     *)
(* usage of its pods, like the Horizontal Pod Autoscaler of Kubernetes.    *)
(* Two delays could make it oscillate: its cache lags behind the store,    *)
(* and the ready pods lag behind the desired replicas.  Reconciler.tla has *)
(* the other controllers; here any number of pods may be ready.            *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS
    Load,          \* the total usage that a sample may show
    Target,        \* the usage of one pod that the autoscaler aims for
    Min, Max,      \* the range within which it scales
    Window,        \* the samples in the stabilization window
    MaxReplicas,   \* the most that users ask for
    MaxVersion     \* a bound on the writes of others

ASSUME Target >= 1 /\ Window >= 1 /\ 1 <= Min /\ Min <= Max

VARIABLES
    history,       \* the desired replicas in each version of the set
    ready,         \* the number of ready pods
    view,          \* the version in the autoscaler's cache
    window,        \* its latest recommendations
    writes         \* the writes that it has sent

vars == <<history, ready, view, window, writes>>

\* The set does not exist, or is being deleted.
Absent == -1

Version == Len(history)
Replicas == history[Version]
Cached == history[view]

Larger(a, b) == IF a > b THEN a ELSE b
Smaller(a, b) == IF a < b THEN a ELSE b
Highest(s) == CHOOSE x \in {s[i] : i \in DOMAIN s} :
                  \A j \in DOMAIN s : s[j] <= x
Last(s, count) == SubSeq(s, Larger(1, Len(s) - count + 1), Len(s))
Clamped(n) == Smaller(Larger(n, Min), Max)
Ceil(a, b) == (a + b - 1) \div b

TypeOK ==
    /\ history \in Seq(Absent..MaxReplicas)
    /\ ready \in 0..MaxReplicas /\ view \in 1..Version
    /\ window \in Seq(Min..Max) /\ Len(window) <= Window
    /\ \A w \in writes : w.version \in 1..Version /\ w.replicas \in Min..Max

Init ==
    /\ history = <<Absent>> /\ ready = 0
    /\ view = 1 /\ window = <<>> /\ writes = {}

(***************************************************************************)
(* The environment                                                         *)
(***************************************************************************)
\* A user changes the set, or a controller writes its status.
Update(replicas) ==
    /\ Version < MaxVersion
    /\ history' = Append(history, replicas)
    /\ UNCHANGED <<ready, view, window, writes>>

ChangeReady(count) ==
    /\ ready' = count
    /\ UNCHANGED <<history, view, window, writes>>

(***************************************************************************)
(* The autoscaler                                                          *)
(***************************************************************************)
\* The window is about one set, and ends with it.
Observe(v) ==
    /\ v > view
    /\ view' = v
    /\ window' = IF \E i \in view..v : history[i] = Absent THEN <<>> ELSE window
    /\ UNCHANGED <<history, ready, writes>>

\* The ready pods, times their mean usage, divided by the target.
Needed(load) == Clamped(Ceil(load, Target))
Recommendation(load) == Needed(load)

\* Up at once.  Down only as far as a full window allows.
Stabilized(samples) ==
    LET highest == IF Len(samples) < Window THEN Cached ELSE Highest(samples)
    IN Larger(samples[Len(samples)], Smaller(Cached, highest))

ScaleDecision(load) ==
    LET samples == Last(Append(window, Recommendation(load)), Window)
        replicas == Stabilized(samples)
    IN /\ Cached # Absent /\ ready > 0
       /\ window' = samples
       /\ writes' = IF replicas = Cached THEN writes
                    ELSE writes \cup {[version |-> view, replicas |-> replicas]}
       /\ UNCHANGED <<history, ready, view>>

Scale(w) ==
    /\ w.version = Version
    /\ history' = Append(history, w.replicas)
    /\ UNCHANGED <<ready, view, window, writes>>

\* A crash, with the restart.
Crash ==
    /\ view' = 1 /\ window' = <<>>
    /\ UNCHANGED <<history, ready, writes>>

\* Configurations narrow these three.
Updates == Absent..MaxReplicas
Counts == 0..MaxReplicas
Samples == Load

Next ==
    \/ \E replicas \in Updates : Update(replicas)
    \/ \E count \in Counts : ChangeReady(count)
    \/ \E v \in 1..Version : Observe(v)
    \/ \E load \in Samples : ScaleDecision(load)
    \/ \E w \in writes : Scale(w)
    \/ Crash

Spec == Init /\ [][Next]_vars

\* Samples need ready pods, which come and go.
Fairness ==
    /\ WF_vars(Replicas = Absent /\ \E replicas \in Updates : Update(replicas))
    /\ WF_vars(\E v \in 1..Version : Observe(v))
    /\ WF_vars(ready = 0 /\ \E count \in Counts : ChangeReady(count))
    /\ SF_vars(\E load \in Samples : ScaleDecision(load))
    /\ WF_vars(\E w \in writes : Scale(w))

FairSpec == Spec /\ Fairness

NoMoreCrashes == <>[][view' >= view]_vars

(***************************************************************************)
(* Properties.  They assume that nobody else changes the replicas, and     *)
(* that the load is constant, or reaches its peak in every window.         *)
(***************************************************************************)
Peak == CHOOSE load \in Load : \A other \in Load : other <= load

\* The replicas only move towards what the peak load needs, and never past it.
ScalerNoOscillationProp ==
    [][Replicas # Absent =>
          Replicas' \in Smaller(Replicas, Needed(Peak))
                            ..Larger(Replicas, Needed(Peak))]_vars

\* They get there.
ScalerConvergesProp == NoMoreCrashes => <>[](Replicas = Needed(Peak))

=============================================================================
