---------------------------- MODULE AtLeastOnce ----------------------------
(***************************************************************************)
(* At-least-once delivery: an accepted message stays open until a consumer *)
(* has processed it, or it goes to the dead-letter queue, from which it    *)
(* can be redriven.  A slow consumer may process it again, even when it is *)
(* done.                                                                   *)
(***************************************************************************)
CONSTANT Request

VARIABLES open, dead, done, processed

vars == <<open, dead, done, processed>>

Init ==
    /\ open = {}
    /\ dead = {}
    /\ done = {}
    /\ processed = {}

Send(request) ==
    /\ request \notin open \cup dead \cup done
    /\ open' = open \cup {request}
    /\ UNCHANGED <<dead, done, processed>>

Handle(request) ==
    /\ request \in open \cup dead \cup done
    /\ processed' = processed \cup {request}
    /\ UNCHANGED <<open, dead, done>>

Finish(request) ==
    /\ request \in (open \cup dead) \cap processed
    /\ open' = open \ {request}
    /\ dead' = dead \ {request}
    /\ done' = done \cup {request}
    /\ UNCHANGED processed

DeadLetter(request) ==
    /\ request \in open
    /\ open' = open \ {request}
    /\ dead' = dead \cup {request}
    /\ UNCHANGED <<done, processed>>

Redrive(request) ==
    /\ request \in dead
    /\ dead' = dead \ {request}
    /\ open' = open \cup {request}
    /\ UNCHANGED <<done, processed>>

Next ==
    \E request \in Request :
        \/ Send(request)
        \/ Handle(request)
        \/ Finish(request)
        \/ DeadLetter(request)
        \/ Redrive(request)

Spec == Init /\ [][Next]_vars

============================================================================
