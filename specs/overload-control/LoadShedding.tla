---------------------------- MODULE LoadShedding ----------------------------
(***************************************************************************)
(* Admission control for an overloaded service. A limited number of        *)
(* requests are inside, a few wait in a bounded queue, and the rest is     *)
(* shed before any work is done for it.                                    *)
(*                                                                         *)
(* Maurer, "Fail at Scale", 2015: a standing queue is served LIFO, with a  *)
(* short wait. Zhou et al., "Overload Control for Scaling WeChat           *)
(* Microservices", 2018: the lowest priority is shed first.                *)
(*                                                                         *)
(* The inside is not modelled. Backpressure.tla shows how the limit is     *)
(* enforced, and Goodput.tla what is gained.                               *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Urgent,     \* the requests of high priority
    Other,      \* the requests of low priority
    Limit,      \* the concurrency limit
    MaxQueue,   \* the capacity of the queue
    LongWait,   \* the longest queueing time, in ticks
    ShortWait   \* the same in a standing queue

\* The first tick may come as soon as the request has.
ASSUME Limit > 0 /\ MaxQueue > 0 /\ ShortWait \in 2..LongWait

Request == Urgent \cup Other

VARIABLES
    place,      \* place[r]: where r is ("way" is in flight), or its end
    line,       \* the queued requests with their ages, oldest first
    standing,   \* the ticks since the queue was last empty
    told        \* told[r]: the outcome that the client has

vars == <<place, line, standing, told>>

\* "failed": it was refused.  "unknown": no answer came in time.
Answer == {"ok", "failed", "unknown"}

TypeOK ==
    /\ place \in [Request -> {"client", "way", "line", "inside",
                              "done", "refused", "lost"}]
    /\ line \in Seq([request : Request, waited : Nat])
    /\ standing \in 0..LongWait
    /\ told \in [Request -> {"nothing"} \cup Answer]

Init ==
    /\ place = [r \in Request |-> "client"]
    /\ line = <<>>
    /\ standing = 0
    /\ told = [r \in Request |-> "nothing"]

Inside == {r \in Request : place[r] = "inside"}

IsStanding == standing = LongWait
WaitMax == IF IsStanding THEN ShortWait ELSE LongWait

\* The service order: by priority, and then FIFO. A standing queue is LIFO,
\* because its newest client is the most likely to be still waiting.
Before(queue, i, j) ==
    LET a == queue[i].request
        b == queue[j].request
    IN  IF a \in Urgent <=> b \in Urgent
        THEN IF IsStanding THEN i > j ELSE i < j
        ELSE a \in Urgent

First(queue) ==
    CHOOSE i \in DOMAIN queue :
        \A j \in DOMAIN queue \ {i} : Before(queue, i, j)
Last(queue) ==
    CHOOSE i \in DOMAIN queue :
        \A j \in DOMAIN queue \ {i} : Before(queue, j, i)

Without(queue, i) ==
    SubSeq(queue, 1, i - 1) \o SubSeq(queue, i + 1, Len(queue))

IsFull == Len(line) = MaxQueue
IsLate(i) == line[i].waited >= WaitMax

\* The value of `standing' after a request has left the queue.
StandingAfter == IF Len(line) = 1 THEN 0 ELSE standing

----------------------------------------------------------------------------
(***************************************************************************)
(* Clients.                                                                *)
(***************************************************************************)
\* A client sends its request.
Ask(r) ==
    /\ place[r] = "client"
    /\ place' = [place EXCEPT ![r] = "way"]
    /\ UNCHANGED <<line, standing, told>>

\* The request completes at its client.
Tell(r, answer) ==
    /\ place[r] # "client"
    /\ told[r] = "nothing"
    /\ answer = "ok" => place[r] = "done"
    /\ answer = "failed" => place[r] = "refused"
    /\ told' = [told EXCEPT ![r] = answer]
    /\ UNCHANGED <<place, line, standing>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The load shedder.                                                       *)
(***************************************************************************)
\* An overflow may shed any request of the lowest priority. A standing queue
\* must keep its newest ones, on which the goodput depends (Goodput.tla).
Sheddable(queue) ==
    LET IsUrgent(i) == queue[i].request \in Urgent
    IN  IF IsStanding THEN {Last(queue)}
        ELSE {i \in DOMAIN queue : IsUrgent(i) <=> IsUrgent(Last(queue))}

\* A request joins the queue. If that overflows, one request is shed.
Arrive(r) ==
    LET longer == Append(line, [request |-> r, waited |-> 0])
        queued == [place EXCEPT ![r] = "line"]
    IN  /\ place[r] = "way"
        /\ IF IsFull
           THEN \E i \in Sheddable(longer) :
                /\ line' = Without(longer, i)
                /\ place' = [queued EXCEPT ![longer[i].request] = "refused"]
           ELSE line' = longer /\ place' = queued
        /\ UNCHANGED <<standing, told>>

\* The first request in the service order is admitted.
HandOn(r) ==
    /\ line # <<>>
    /\ r = line[First(line)].request
    /\ ~IsLate(First(line))
    /\ Cardinality(Inside) < Limit
    /\ line' = Without(line, First(line))
    /\ place' = [place EXCEPT ![r] = "inside"]
    /\ standing' = StandingAfter
    /\ UNCHANGED told

\* Time passes, once all expired requests have been dropped.
Tick ==
    /\ line # <<>>
    /\ \A i \in DOMAIN line : ~IsLate(i)
    /\ line' = [i \in DOMAIN line |-> [line[i] EXCEPT !.waited = @ + 1]]
    /\ standing' = IF IsStanding THEN standing ELSE standing + 1
    /\ UNCHANGED <<place, told>>

\* A request that has waited too long is refused.
DropLate(r) ==
    /\ \E i \in DOMAIN line :
        /\ line[i].request = r
        /\ IsLate(i)
        /\ line' = Without(line, i)
    /\ place' = [place EXCEPT ![r] = "refused"]
    /\ standing' = StandingAfter
    /\ UNCHANGED told

----------------------------------------------------------------------------
(***************************************************************************)
(* The inside of the service, and faults.                                  *)
(***************************************************************************)
\* The service executes the request.
Finish(r) ==
    /\ place[r] = "inside"
    /\ place' = [place EXCEPT ![r] = "done"]
    /\ UNCHANGED <<line, standing, told>>

\* The network or a crash of a stage loses the request.
Lose(r) ==
    /\ place[r] \in {"way", "inside"}
    /\ place' = [place EXCEPT ![r] = "lost"]
    /\ UNCHANGED <<line, standing, told>>

\* The load shedder crashes, and loses its queue.
CrashDoor ==
    /\ place' = [r \in Request |->
                    IF place[r] = "line" THEN "lost" ELSE place[r]]
    /\ line' = <<>>
    /\ standing' = 0
    /\ UNCHANGED told

----------------------------------------------------------------------------
Next ==
    \/ \E r \in Request :
        \/ Ask(r) \/ Arrive(r) \/ HandOn(r) \/ DropLate(r)
        \/ Finish(r) \/ Lose(r)
        \/ \E answer \in Answer : Tell(r, answer)
    \/ Tick
    \/ CrashDoor

Spec == Init /\ [][Next]_vars

\* Time passes, and work ends.
Fairness ==
    /\ WF_vars(Tick)
    /\ \A r \in Request :
        WF_vars(HandOn(r)) /\ WF_vars(DropLate(r)) /\ WF_vars(Finish(r))

FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
(***************************************************************************)
(* Properties.                                                             *)
(***************************************************************************)
\* A request is executed at most once, and a refused one never is.
OneServer == INSTANCE OneServer WITH
    Once <- Request,
    Again <- {},
    asked <- {r \in Request : place[r] # "client"},
    done <- [r \in Request |-> IF place[r] = "done" THEN 1 ELSE 0]
RefinesOneServer == OneServer!Spec

QueueBoundedInv == Len(line) <= MaxQueue

LimitRespectedInv == Cardinality(Inside) <= Limit

WaitBoundedInv == \A i \in DOMAIN line : line[i].waited <= LongWait

\* No request is admitted while a more urgent one waits.
NoPriorityInversionProp ==
    [][\A o \in Other : place[o] = "line" /\ place'[o] = "inside" =>
        \A u \in Urgent : place[u] # "line"]_vars

\* No request stays queued while an overflow sheds a more urgent one.
LowestShedFirstProp ==
    [][\A r \in Request : place[r] = "way" /\ place'[r] # "way" =>
        \A u \in Urgent : place[u] # "refused" /\ place'[u] = "refused" =>
            \A o \in Other : place'[o] # "line"]_vars

\* The queue eventually returns to FIFO.
LeavesLifoProp == IsStanding ~> ~IsStanding

\* No request stays queued for ever.
LineMovesProp == \A r \in Request : place[r] = "line" ~> place[r] # "line"

----------------------------------------------------------------------------
\* Expected to fail: the queue can turn LIFO.
DebugOldestFirst == ~(IsStanding /\ Len(line) > 1)

\* Expected to fail: work can be done for a client that has timed out.
DebugInVain == \A r \in Inside : told[r] # "unknown"

=============================================================================
