------------------------------ MODULE Goodput ------------------------------
(***************************************************************************)
(* The goodput of an overloaded server: the requests that it serves before *)
(* their clients time out. In each tick, between Capacity and MaxArrivals  *)
(* requests arrive.                                                        *)
(*                                                                         *)
(* The queue turns LIFO as in LoadShedding.tla. Requests do not expire     *)
(* here, so the order alone maintains the goodput. The concurrency limit   *)
(* follows latency by AIMD (Chiu and Jain, 1989).                          *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Capacity,   \* the requests that can be served in a tick
    MaxArrivals, \* the most arrivals in a tick
    Timeout,    \* the clients' timeout, in ticks
    MaxQueue,
    LongWait,
    Target      \* the target latency inside, in ticks

VARIABLES
    line,       \* the age of each queued request, oldest first
    standing,   \* the ticks since the queue was last empty
    limit,      \* the concurrency limit
    good        \* the requests served in time in the last tick

vars == <<line, standing, limit, good>>

Min(a, b) == IF a < b THEN a ELSE b
Max(a, b) == IF a > b THEN a ELSE b

TypeOK ==
    /\ line \in Seq(0..Timeout + 1)
    /\ Len(line) <= MaxQueue
    /\ standing \in 0..LongWait
    /\ limit \in 1..((Target + 1) * Capacity)
    /\ good \in 0..Capacity

Init ==
    /\ line = <<>>
    /\ standing = 0
    /\ limit = Capacity
    /\ good = Capacity

NewestFirst == standing = LongWait

\* The work for one tick, and how long each request is inside for it.
Served == Min(limit, Capacity)
TicksInside == (limit + Capacity - 1) \div Capacity

\* The latency that the limit follows. It excludes the queueing time.
Latency(waited) == TicksInside

Tick(arrivals) ==
    LET all == line \o [i \in 1..arrivals |-> 0]
        rest == Len(all) - Served
        first == IF NewestFirst THEN rest ELSE 0
        Waited(i) == all[first + i]
        left == IF NewestFirst THEN SubSeq(all, 1, rest)
                ELSE SubSeq(all, Served + 1, Len(all))
        kept == IF Len(left) <= MaxQueue THEN left
                ELSE IF NewestFirst
                THEN SubSeq(left, Len(left) - MaxQueue + 1, Len(left))
                ELSE SubSeq(left, 1, MaxQueue)
        inTime == {i \in 1..Served : Waited(i) + TicksInside <= Timeout}
    IN  /\ line' = [i \in DOMAIN kept |-> Min(kept[i] + 1, Timeout + 1)]
        /\ standing' = IF kept = <<>> THEN 0 ELSE Min(standing + 1, LongWait)
        /\ limit' = IF Latency(Waited(1)) > Target
                    THEN Max(1, limit \div 2)
                    ELSE limit + 1
        /\ good' = Cardinality(inTime)

Next == \E arrivals \in Capacity..MaxArrivals : Tick(arrivals)

Spec == Init /\ [][Next]_vars

\* Under any overload, goodput equals the capacity.
GoodputFloorInv == good = Capacity

=============================================================================
