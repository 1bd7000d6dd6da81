-------------------------- MODULE RefutationWindow --------------------------
(***************************************************************************)
(* Swim.tla with time: while messages arrive in time, no live node is      *)
(* declared dead.  Nodes do not crash here.                                *)
(*                                                                         *)
(* A suspicion lasts for a number of protocol periods (beats), which the   *)
(* observer counts.  A message that was sent before one beat arrives       *)
(* before the next one.  So the accusation arrives within two beats, and   *)
(* the refutation one beat later.                                          *)
(*                                                                         *)
(* An observer may be paused, as in a long garbage collection. While it is *)
(* paused it receives nothing and counts nothing. When it resumes, the     *)
(* overdue beat fires before it reads its messages. That costs one beat    *)
(* more. Dadgar, Phillips and Currey, "Lifeguard", 2017, on slow           *)
(* observers.                                                              *)
(***************************************************************************)
EXTENDS Swim

CONSTANTS
    Window,   \* how many beats a suspicion lasts
    Pausable, \* the nodes that may be paused
    MaxPauses \* a bound: how often nodes are paused

VARIABLES
    beats,   \* beats[i][j]: how many beats i has suspected j
    paused,  \* the nodes that are paused
    pauses,  \* how many pauses there have been
    due      \* the claims of the last beat, which arrive before the next

clocks == <<beats, paused, pauses, due>>

WindowTypeOK ==
    /\ TypeOK
    /\ beats \in [Node -> [Node -> 0..Window]]
    /\ paused \subseteq Pausable
    /\ pauses \in 0..MaxPauses
    /\ due.inc \in [Node -> 1..MaxInc] /\ due.told \subseteq told

WindowInit ==
    /\ Init
    /\ beats = [i \in Node |-> [j \in Node |-> 0]]
    /\ paused = {}
    /\ pauses = 0
    /\ due = [inc |-> inc, told |-> told]

\* One more beat for every suspicion that i has.
NextBeats(i) == [j \in Node |->
    IF view[i][j].status = "suspect" /\ beats[i][j] < Window
        THEN beats[i][j] + 1 ELSE beats[i][j]]

\* All due claims have arrived at i, and i has refuted those about itself.
HasReceivedDue(i) ==
    /\ \A j \in Node : view[i][j].inc >= due.inc[j]
    /\ \A claim \in due.told : claim.node = i => claim.inc < inc[i]

\* A paused node counts no beats.
Counting == Node \ paused

Beat ==
    /\ \A i \in Node \ paused : HasReceivedDue(i)
    /\ beats' = [i \in Node |->
                   IF i \in Counting THEN NextBeats(i) ELSE beats[i]]
    /\ due' = [inc |-> inc, told |-> told]
    /\ UNCHANGED <<vars, paused, pauses>>

Pause(i) ==
    /\ pauses < MaxPauses
    /\ i \in Pausable \ paused
    /\ paused' = paused \cup {i}
    /\ pauses' = pauses + 1
    /\ UNCHANGED <<vars, beats, due>>

Resume(i) ==
    /\ i \in paused
    /\ paused' = paused \ {i}
    /\ beats' = [beats EXCEPT ![i] = NextBeats(i)]
    /\ UNCHANGED <<vars, pauses, due>>

ConfirmInTime(i, j) == beats[i][j] >= Window /\ Confirm(i, j)

\* A step of the protocol.  If i changes its entry for j, it counts from 0
\* again.
Act(i) ==
    /\ i \notin paused
    /\ \/ \E j \in Node :
            \/ Suspect(i, j) \/ ConfirmInTime(i, j)
            \/ \E update \in Entry : Hear(i, j, update)
       \/ Refute(i)
    /\ beats' = [beats EXCEPT ![i] = [j \in Node |->
            IF view'[i][j] = view[i][j] THEN beats[i][j] ELSE 0]]
    /\ UNCHANGED <<paused, pauses, due>>

WindowNext ==
    \/ Beat
    \/ \E i \in Node : Act(i) \/ Pause(i) \/ Resume(i)

WindowSpec == WindowInit /\ [][WindowNext]_<<vars, clocks>>

\* A node that is never paused is never declared dead.
NoFalseDeadInv ==
    \A i \in Node, j \in Node \ Pausable : view[i][j].status # "dead"

============================================================================
