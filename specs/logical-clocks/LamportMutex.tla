---------------------------- MODULE LamportMutex ----------------------------
(***************************************************************************)
(* Mutual exclusion without a server.  Every process keeps a queue of all  *)
(* requests, in the order of their timestamps, and enters when its own is  *)
(* the first and no process can send an earlier one any more.  Lamport,    *)
(* "Time, Clocks, and the Ordering of Events in a Distributed System",     *)
(* CACM 1978. Four of his rules are actions here, and the fifth is         *)
(* `HoldsLock'.                                                            *)
(*                                                                         *)
(* Links are reliable and FIFO: nothing is lost, duplicated or reordered.  *)
(* The code has to make them so.  Here that is assumed, as in the paper.   *)
(*                                                                         *)
(* There are many locks.  Each message tells the time of its sender, so a  *)
(* reply about one lock also counts for the requests for all others.       *)
(*                                                                         *)
(* Not modelled: the critical section; processes that join or leave. One   *)
(* that is down forever keeps all others waiting.                          *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Names,     \* the processes, in the order that decides between equal times
    Lock,
    MaxTime    \* a bound: no request is made after this time

VARIABLES
    clock,  \* clock[p]: the time of the last event of p
    queue,  \* queue[p]: the requests that p knows of
    heard,  \* heard[p][q]: the time of q's last message that p received
    net     \* net[p][q]: the messages in flight from p to q

vars == <<clock, queue, heard, net>>

Process == {Names[i] : i \in DOMAIN Names}
Message ==
    [type : {"Request", "Release"}, time : Nat, lock : Lock]
        \cup [type : {"Reply"}, time : Nat]

TypeOK ==
    /\ clock \in [Process -> Nat]
    /\ \A p \in Process : \A request \in queue[p] :
        /\ request.time \in Nat
        /\ request.process \in Process
        /\ request.lock \in Lock
    /\ heard \in [Process -> [Process -> Nat]]
    /\ net \in [Process -> [Process -> Seq(Message)]]

Init ==
    /\ clock = [p \in Process |-> 0]
    /\ queue = [p \in Process |-> {}]
    /\ heard = [p \in Process |-> [q \in Process |-> 0]]
    /\ net = [p \in Process |-> [q \in Process |-> <<>>]]

----------------------------------------------------------------------------
(***************************************************************************)
(* Timestamps.                                                             *)
(***************************************************************************)
Rank(p) == CHOOSE i \in DOMAIN Names : Names[i] = p

\* The total order of the paper: by time, and of equal times by name.
IsBefore(a, b) ==
    \/ a.time < b.time
    \/ a.time = b.time /\ Rank(a.process) < Rank(b.process)

\* The time of an event in which p receives a message.
TimeAfter(p, message) ==
    1 + IF message.time > clock[p] THEN message.time ELSE clock[p]

----------------------------------------------------------------------------
(***************************************************************************)
(* The queue.                                                              *)
(***************************************************************************)
OwnRequests(p, lock) ==
    {request \in queue[p] : request.process = p /\ request.lock = lock}

\* The fifth rule: p holds the lock when its request is before all others that
\* it knows of, and before the last message of every other process.
HoldsLock(p, lock) ==
    \E own \in OwnRequests(p, lock) :
        /\ \A other \in queue[p] \ {own} :
            other.lock = lock => IsBefore(own, other)
        /\ \A q \in Process \ {p} :
            IsBefore(own, [time |-> heard[p][q], process |-> q])

\* A process may withdraw its request before it is granted: its client has
\* timed out, or it has crashed.
MayGiveUp == TRUE

----------------------------------------------------------------------------
(***************************************************************************)
(* The actions.                                                            *)
(***************************************************************************)
SentToAll(p, message) ==
    [q \in Process |-> IF q = p THEN <<>> ELSE Append(net[p][q], message)]

IsNext(type, q, p) == net[q][p] # <<>> /\ Head(net[q][p]).type = type

Request(p, lock) ==
    LET time == clock[p] + 1
    IN  /\ OwnRequests(p, lock) = {}
        /\ clock[p] < MaxTime
        /\ clock' = [clock EXCEPT ![p] = time]
        /\ queue' = [queue EXCEPT ![p] =
                        @ \cup {[time |-> time, process |-> p, lock |-> lock]}]
        /\ net' = [net EXCEPT ![p] = SentToAll(p,
                        [type |-> "Request", time |-> time, lock |-> lock])]
        /\ UNCHANGED heard

Release(p, lock) ==
    LET time == clock[p] + 1
    IN  /\ OwnRequests(p, lock) # {}
        /\ HoldsLock(p, lock) \/ MayGiveUp
        /\ clock' = [clock EXCEPT ![p] = time]
        /\ queue' = [queue EXCEPT ![p] = @ \ OwnRequests(p, lock)]
        /\ net' = [net EXCEPT ![p] = SentToAll(p,
                        [type |-> "Release", time |-> time, lock |-> lock])]
        /\ UNCHANGED heard

\* p receives a request (the Take actions are receive events).  Its reply
\* guarantees that p will send no earlier request.
TakeRequest(p, q) ==
    /\ IsNext("Request", q, p)
    /\ LET message == Head(net[q][p])
           time == TimeAfter(p, message)
       IN  /\ clock' = [clock EXCEPT ![p] = time]
           /\ queue' = [queue EXCEPT ![p] = @ \cup {[time    |-> message.time,
                                                     process |-> q,
                                                     lock    |-> message.lock]}]
           /\ heard' = [heard EXCEPT ![p][q] = message.time]
           /\ net' = [net EXCEPT
                ![q][p] = Tail(@),
                ![p][q] = Append(@, [type |-> "Reply", time |-> time])]

TakeReply(p, q) ==
    /\ IsNext("Reply", q, p)
    /\ LET message == Head(net[q][p])
       IN  /\ clock' = [clock EXCEPT ![p] = TimeAfter(p, message)]
           /\ heard' = [heard EXCEPT ![p][q] = message.time]
           /\ net' = [net EXCEPT ![q][p] = Tail(@)]
           /\ UNCHANGED queue

TakeRelease(p, q) ==
    /\ IsNext("Release", q, p)
    /\ LET message == Head(net[q][p])
       IN  /\ clock' = [clock EXCEPT ![p] = TimeAfter(p, message)]
           /\ queue' = [queue EXCEPT ![p] = {request \in @ :
                  request.process # q \/ request.lock # message.lock}]
           /\ heard' = [heard EXCEPT ![p][q] = message.time]
           /\ net' = [net EXCEPT ![q][p] = Tail(@)]

\* Everything is on disk. After its restart p releases its lock or request.
Crash(p) == UNCHANGED vars

Next ==
    \E p \in Process :
        \/ \E lock \in Lock : Request(p, lock) \/ Release(p, lock)
        \/ \E q \in Process \ {p} :
            TakeRequest(p, q) \/ TakeReply(p, q) \/ TakeRelease(p, q)
        \/ Crash(p)

Spec == Init /\ [][Next]_vars

\* Messages arrive, and no process holds a lock forever.
Fairness ==
    \A p \in Process :
        /\ \A q \in Process \ {p} :
            WF_vars(TakeRequest(p, q) \/ TakeReply(p, q) \/ TakeRelease(p, q))
        /\ \A lock \in Lock : WF_vars(HoldsLock(p, lock) /\ Release(p, lock))

FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
\* At most one process is in the critical section.
MutualExclusionInv ==
    \A lock \in Lock : \A p, q \in Process :
        HoldsLock(p, lock) /\ HoldsLock(q, lock) => p = q

\* A request is granted before all later ones.
AllRequests(lock) == UNION {OwnRequests(p, lock) : p \in Process}
Granted(lock) ==
    UNION {OwnRequests(p, lock) : p \in {q \in Process : HoldsLock(q, lock)}}
RequestOrderInv ==
    \A lock \in Lock : \A request \in Granted(lock) :
        \A other \in AllRequests(lock) \ {request} : IsBefore(request, other)

\* A message is received at a later time than it was sent: the clock condition.
ClockConditionProp ==
    [][\A p, q \in Process : heard'[p][q] # heard[p][q] =>
        clock'[p] > heard'[p][q]]_vars

\* The refinement is shown for one lock.  The others are like it.
SomeLock == CHOOSE lock \in Lock : TRUE

FirstComeLock == INSTANCE FirstComeLock WITH
    Ticket    <- [time : 1..MaxTime, process : Process, lock : {SomeLock}],
    IsBefore  <- IsBefore,
    requested <- AllRequests(SomeLock),
    holder    <- Granted(SomeLock)

RefinesFirstComeLock == FirstComeLock!Spec

\* If no process gives up, every request is granted.
RequestGrantedProp ==
    \A p \in Process : \A lock \in Lock :
        OwnRequests(p, lock) # {} ~> HoldsLock(p, lock)

============================================================================
