-------------------------- MODULE RefutationWindow --------------------------
(***************************************************************************)
(* Swim.tla with time: while messages arrive in time, no live node is      *)
(* declared dead.  Nodes do not crash here.                                *)
(*                                                                         *)
(* A suspicion lasts for a number of beats, which the observer counts.  A  *)
(* message that was sent before one beat arrives before the next one.  So  *)
(* the accusation arrives within two beats, and the refutation one beat    *)
(* later.                                                                  *)
(*                                                                         *)
(* An observer may be paused, as in a long garbage collection. While it is *)
(* paused it receives nothing and counts nothing. When it wakes up, the    *)
(* overdue beat fires before it reads its messages. That costs one beat    *)
(* more. Dadgar, Phillips and Currey, "Lifeguard", 2017, on slow           *)
(* observers.                                                              *)
(***************************************************************************)
EXTENDS Swim

CONSTANTS
    Window,   \* how many beats a suspicion lasts
    Sleeper,  \* nodes that may fall asleep
    MaxNaps   \* a bound: how often nodes fall asleep

VARIABLES
    beats,   \* beats[i][j]: how many beats i has suspected j
    asleep,  \* the nodes that sleep
    naps,    \* how often a node has fallen asleep
    due      \* the claims of the last beat, which arrive before the next

clocks == <<beats, asleep, naps, due>>

WindowTypeOK ==
    /\ TypeOK
    /\ beats \in [Node -> [Node -> 0..Window]]
    /\ asleep \subseteq Sleeper
    /\ naps \in 0..MaxNaps
    /\ due.inc \in [Node -> 1..MaxInc] /\ due.told \subseteq told

WindowInit ==
    /\ Init
    /\ beats = [i \in Node |-> [j \in Node |-> 0]]
    /\ asleep = {}
    /\ naps = 0
    /\ due = [inc |-> inc, told |-> told]

\* One more beat for every suspicion that i has.
Older(i) == [j \in Node |->
    IF view[i][j].status = "suspect" /\ beats[i][j] < Window
        THEN beats[i][j] + 1 ELSE beats[i][j]]

\* All due claims have arrived at i, and i has refuted those about itself.
HasHeard(i) ==
    /\ \A j \in Node : view[i][j].inc >= due.inc[j]
    /\ \A claim \in due.told : claim.node = i => claim.inc < inc[i]

\* A node that sleeps counts no beats.
Counting == Node \ asleep

Beat ==
    /\ \A i \in Node \ asleep : HasHeard(i)
    /\ beats' = [i \in Node |-> IF i \in Counting THEN Older(i) ELSE beats[i]]
    /\ due' = [inc |-> inc, told |-> told]
    /\ UNCHANGED <<vars, asleep, naps>>

FallAsleep(i) ==
    /\ naps < MaxNaps
    /\ i \in Sleeper \ asleep
    /\ asleep' = asleep \cup {i}
    /\ naps' = naps + 1
    /\ UNCHANGED <<vars, beats, due>>

WakeUp(i) ==
    /\ i \in asleep
    /\ asleep' = asleep \ {i}
    /\ beats' = [beats EXCEPT ![i] = Older(i)]
    /\ UNCHANGED <<vars, naps, due>>

ConfirmInTime(i, j) == beats[i][j] >= Window /\ Confirm(i, j)

\* A step of the protocol.  If i changes its mind on j, it counts from 0 again.
Act(i) ==
    /\ i \notin asleep
    /\ \/ \E j \in Node :
            \/ Suspect(i, j) \/ ConfirmInTime(i, j)
            \/ \E news \in Entry : Hear(i, j, news)
       \/ Refute(i)
    /\ beats' = [beats EXCEPT ![i] = [j \in Node |->
            IF view'[i][j] = view[i][j] THEN beats[i][j] ELSE 0]]
    /\ UNCHANGED <<asleep, naps, due>>

WindowNext ==
    \/ Beat
    \/ \E i \in Node : Act(i) \/ FallAsleep(i) \/ WakeUp(i)

WindowSpec == WindowInit /\ [][WindowNext]_<<vars, clocks>>

\* A node that never sleeps is never declared dead.
NoFalseDeadInv ==
    \A i \in Node, j \in Node \ Sleeper : view[i][j].status # "dead"

============================================================================
