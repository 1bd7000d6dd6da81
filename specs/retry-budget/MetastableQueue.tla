-------------------------- MODULE MetastableQueue --------------------------
(***************************************************************************)
(* A metastable failure: an overload that outlasts its trigger. The server *)
(* has spare capacity, until a spike or a standstill fills its queue. From *)
(* then on it serves each request after its client has timed out and       *)
(* retried. So it does only useless work, and that work causes more.       *)
(* Bronson et al., "Metastable Failures in Distributed Systems", HotOS     *)
(* 2021.                                                                   *)
(*                                                                         *)
(* The remedy is in Kept: a request leaves the queue at its deadline. A    *)
(* step is a tick. Only the start and the end of the trigger are           *)
(* nondeterministic.                                                       *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Capacity,   \* the requests that the server serves in a tick
    Base,       \* the new requests in a tick
    Spike,      \* the same during a spike
    Timeout,    \* the ticks after which a client retries
    MaxQueue    \* the capacity of the queue

ASSUME Base < Capacity

VARIABLES
    queue,      \* the age of each request, oldest first
    trigger     \* "not yet", "spike", "standstill", or "over"

vars == <<queue, trigger>>

TypeOK ==
    /\ queue \in Seq(0..Timeout)
    /\ Len(queue) <= MaxQueue
    /\ trigger \in {"not yet", "spike", "standstill", "over"}

Init ==
    /\ queue = <<>>
    /\ trigger = "not yet"

Min(a, b) == IF a < b THEN a ELSE b

New == IF trigger = "spike" THEN Spike ELSE Base
Served == IF trigger = "standstill" THEN 0 ELSE Min(Capacity, Len(queue))

\* The requests that stay in the queue: those before their deadline.
Kept(requests) ==
    LET InTime(waited) == waited < Timeout
    IN  SelectSeq(requests, InTime)

\* How many of the requests that time out are retried.
Retried(timeouts) == timeouts

----------------------------------------------------------------------------
Tick ==
    LET Left == SubSeq(queue, Served + 1, Len(queue))
        Older == [i \in DOMAIN Left |-> Min(Left[i] + 1, Timeout)]
        Timeouts == {i \in DOMAIN Left : Left[i] = Timeout - 1}
        Arrivals == [i \in 1..(New + Retried(Cardinality(Timeouts))) |-> 0]
        All == Kept(Older) \o Arrivals
    IN  /\ queue' = SubSeq(All, 1, Min(Len(All), MaxQueue))
        /\ UNCHANGED trigger

TriggerBegins(cause) ==
    /\ trigger = "not yet"
    /\ trigger' = cause
    /\ UNCHANGED queue

TriggerEnds ==
    /\ trigger \in {"spike", "standstill"}
    /\ trigger' = "over"
    /\ UNCHANGED queue

Next ==
    \/ Tick
    \/ \E cause \in {"spike", "standstill"} : TriggerBegins(cause)
    \/ TriggerEnds

Fairness == WF_vars(Tick) /\ WF_vars(TriggerEnds)

Spec == Init /\ [][Next]_vars /\ Fairness

----------------------------------------------------------------------------
\* After the trigger ends, the queue eventually stays as short as before.
RecoversProp == <>[](Len(queue) <= Base)

\* The queue holds no request whose client has timed out.
NoWorkAfterDeadlineInv == \A i \in DOMAIN queue : queue[i] < Timeout

\* Expected to fail: the queue can fill up.
DebugOverload == Len(queue) < MaxQueue

=============================================================================
