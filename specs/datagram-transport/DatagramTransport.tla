-------------------------- MODULE DatagramTransport --------------------------
(***************************************************************************)
(* Reliable streams and latest-wins snapshots on datagrams, after QUIC     *)
(* (RFC 9000, 9002 and 9221).  Both endpoints send and receive.            *)
(*                                                                         *)
(* Packets stay in their set, so they can be lost, duplicated and          *)
(* reordered.  A byte is identified by its offset, and a snapshot by its   *)
(* sequence number.  The congestion window only delays a packet, so it is  *)
(* not modelled.  Addresses are in Migration.                              *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Streams,        \* the number of streams in each direction
    FrameBytes, StreamWindow, ConnectionWindow,
    RangesMax,      \* the ranges of packet numbers that a receiver keeps
    Threshold,      \* a packet is lost if one this much later is acknowledged
    \* What the environment may do:
    Writer, Publisher, Prober, Crasher,     \* sets of nodes
    Length,         \* the lengths of a write
    Readable,       \* the streams that are read
    Extra,          \* frames that are sent once, and not tracked
    Dropped,        \* the packet numbers that never arrive
    MaxBytes, MaxPublish, MaxProbe, MaxConnection

Node == {"client", "server"}
Peer(n) == IF n = "client" THEN "server" ELSE "client"
Stream == 1..Streams

VARIABLES
    connection,     \* of each node, its durable connection ID
    up,             \* whether it runs
    sender,         \* its sending half; see NewSender
    receiver,       \* its receiving half; see NewReceiver
    packets         \* all packets sent

vars == <<connection, up, sender, receiver, packets>>

Min(S) == CHOOSE x \in S : \A y \in S : x <= y
Max(S) == CHOOSE x \in S : \A y \in S : x >= y
RECURSIVE SumTo(_, _)
SumTo(f, s) == IF s = 0 THEN 0 ELSE f[s] + SumTo(f, s - 1)
Sum(f) == SumTo(f, Streams)

Ping == [type |-> "Ping"]
Zeros == [s \in Stream |-> 0]

NewSender ==
    [next |-> 1,            \* the next packet number
     flight |-> {},         \* numbers and frames, not acknowledged or lost
     pending |-> {},        \* frames to be sent
     written |-> Zeros, sent |-> Zeros,
     limit |-> [s \in Stream |-> StreamWindow],
     totalLimit |-> ConnectionWindow,
     turn |-> 1,            \* the scheduler's state, which only traces read
     published |-> 0]

NewReceiver ==
    [arrived |-> {},        \* packet numbers
     forgotten |-> 0,       \* numbers up to this one count as duplicates
     ackDue |-> FALSE,
     buffered |-> {},       \* stream frames that are not yet read
     read |-> Zeros,
     latest |-> 0]

Init ==
    /\ connection = [n \in Node |-> 1] /\ up = [n \in Node |-> TRUE]
    /\ sender = [n \in Node |-> NewSender]
    /\ receiver = [n \in Node |-> NewReceiver]
    /\ packets = {}

Set(n, snd, rcv) ==
    /\ sender' = [sender EXCEPT ![n] = snd]
    /\ receiver' = [receiver EXCEPT ![n] = rcv]

Local(n, snd, rcv) ==
    up[n] /\ Set(n, snd, rcv) /\ UNCHANGED <<connection, up, packets>>

(***************************************************************************)
(* Sending                                                                 *)
(***************************************************************************)
Emit(n, snd, rcv, frame) ==
    /\ up[n]
    /\ packets' = packets \cup {[source |-> n, connection |-> connection[n],
                                 number |-> snd.next, frame |-> frame]}
    /\ Set(n, [snd EXCEPT !.next = @ + 1], rcv)
    /\ UNCHANGED <<connection, up>>

Transmit(n, snd, frame) ==
    LET entry == [number |-> snd.next, frame |-> frame]
    IN Emit(n, [snd EXCEPT !.flight = @ \cup {entry}], receiver[n], frame)

Write(n, s, length) ==
    /\ sender[n].written[s] + length <= MaxBytes
    /\ Local(n, [sender[n] EXCEPT !.written[s] = @ + length], receiver[n])

\* A snapshot that has not left is replaced.
Publish(n) ==
    LET k == sender[n].published + 1
        waiting == {f \in sender[n].pending : f.type # "Snapshot"}
                       \cup {[type |-> "Snapshot", sequence |-> k]}
    IN /\ k <= MaxPublish
       /\ Local(n, [sender[n] EXCEPT !.published = k, !.pending = waiting],
                receiver[n])

Sendable(snd, s) ==
    Min({snd.written[s] - snd.sent[s], snd.limit[s] - snd.sent[s],
         snd.totalLimit - Sum(snd.sent), FrameBytes})

\* Any stream with data and credit may be next (RFC 9000, section 2.3), also
\* ahead of a retransmission.
SendNew(n) ==
    \E s \in Stream, turn \in Stream :
        LET snd == sender[n]
        IN /\ Sendable(snd, s) > 0
           /\ Transmit(n, [snd EXCEPT !.sent[s] = @ + Sendable(snd, s),
                                      !.turn = turn],
                       [type |-> "Stream", stream |-> s, offset |-> snd.sent[s],
                        length |-> Sendable(snd, s)])

SendPending(n, f) ==
    /\ f \in sender[n].pending
    /\ Transmit(n, [sender[n] EXCEPT !.pending = @ \ {f}], f)

\* The probe timeout: the oldest frame goes out again, in a new packet.
Renumbered(snd, old) == [snd EXCEPT !.flight = @ \ {old}]
Probe(n) ==
    LET snd == sender[n]
        old == CHOOSE e \in snd.flight :
                   \A other \in snd.flight : e.number <= other.number
    IN /\ snd.flight # {}
       /\ snd.next <= MaxProbe \/ old.number \in Dropped     \* a bound
       /\ Transmit(n, Renumbered(snd, old),
                   IF old.frame.type = "Snapshot" THEN Ping ELSE old.frame)

SendAck(n) ==
    /\ receiver[n].ackDue
    /\ Emit(n, sender[n], [receiver[n] EXCEPT !.ackDue = FALSE],
            [type |-> "Ack", numbers |-> receiver[n].arrived])

\* Path validation, and what a dishonest peer forges.  A forged ACK adds its
\* numbers to the true ones.
SendExtra(n, f) ==
    /\ f \in Extra
    /\ Emit(n, sender[n], receiver[n],
            IF f.type # "Ack" THEN f
            ELSE [f EXCEPT !.numbers = @ \cup receiver[n].arrived])

\* A client that migrates announces it with a ping.
QueuePing(n) ==
    /\ Ping \in Extra
    /\ Local(n, [sender[n] EXCEPT !.pending = @ \cup {Ping}], receiver[n])

(***************************************************************************)
(* Receiving                                                               *)
(***************************************************************************)
RangeEnds(S) == {x \in S : x + 1 \notin S}

WithNumber(rcv, number) ==
    LET all == rcv.arrived \cup {number}
        end == Min(RangeEnds(all))
    IN IF Cardinality(RangeEnds(all)) <= RangesMax
       THEN [rcv EXCEPT !.arrived = all]
       ELSE [rcv EXCEPT !.arrived = {x \in all : x > end}, !.forgotten = end]

IsPlausible(snd, f) == Max(f.numbers) < snd.next

AfterAck(snd, f) ==
    LET others == {e \in snd.flight : e.number \notin f.numbers}
        largest == Max(f.numbers)
        lost == {e \in others : e.number + Threshold <= largest}
        again == {e.frame : e \in {x \in lost : x.frame.type # "Snapshot"}}
    IN IF ~IsPlausible(snd, f) \/ others = snd.flight THEN snd
       ELSE [snd EXCEPT !.flight = others \ lost, !.pending = @ \cup again]

AfterCredit(snd, f) ==
    [snd EXCEPT !.limit[f.stream] = Max({@, f.limit}),
                !.totalLimit = Max({@, f.totalLimit})]

AfterStream(rcv, f) ==
    IF f.offset < rcv.read[f.stream] THEN rcv
    ELSE [rcv EXCEPT !.buffered = @ \cup {f}]

AfterSnapshot(rcv, f) == [rcv EXCEPT !.latest = Max({@, f.sequence})]

Receive(n, p) ==
    LET f == p.frame
        rcv == [WithNumber(receiver[n], p.number) EXCEPT
                    !.ackDue = @ \/ f.type \notin {"Ack", "PathChallenge"}]
    IN /\ p.source = Peer(n) /\ p.connection = connection[n]
       /\ p.number > receiver[n].forgotten
       /\ p.number \notin receiver[n].arrived \cup Dropped
       /\ Local(n, CASE f.type = "Ack" -> AfterAck(sender[n], f)
                     [] f.type = "Credit" -> AfterCredit(sender[n], f)
                     [] OTHER -> sender[n],
                   CASE f.type = "Stream" -> AfterStream(rcv, f)
                     [] f.type = "Snapshot" -> AfterSnapshot(rcv, f)
                     [] OTHER -> rcv)

\* The offset of the first byte of the stream that has not arrived.
FirstGap(rcv, s) ==
    LET own == {f \in rcv.buffered : f.stream = s}
    IN Min(({rcv.read[s]} \cup {f.offset + f.length : f \in own})
               \ {f.offset : f \in own})

ReadEnd(rcv, s) == FirstGap(rcv, s)

Read(n, s) ==
    LET end == ReadEnd(receiver[n], s)
        rcv == [receiver[n] EXCEPT
                    !.read[s] = end,
                    !.buffered = {f \in @ : f.stream # s \/ f.offset >= end}]
        credit == [type |-> "Credit", stream |-> s,
                   limit |-> end + StreamWindow,
                   totalLimit |-> Sum(rcv.read) + ConnectionWindow]
    IN /\ end > receiver[n].read[s]
       /\ Local(n, [sender[n] EXCEPT !.pending = @ \cup {credit}], rcv)

(***************************************************************************)
(* Crashes                                                                 *)
(***************************************************************************)
Begin(n, c) ==
    /\ connection' = [connection EXCEPT ![n] = c]
    /\ up' = [up EXCEPT ![n] = TRUE]
    /\ Set(n, [NewSender EXCEPT !.pending = {Ping}], NewReceiver)
    /\ UNCHANGED packets

Crash(n) ==
    /\ up[n] /\ connection[n] < MaxConnection
    /\ up' = [up EXCEPT ![n] = FALSE]
    /\ Set(n, NewSender, NewReceiver)
    /\ UNCHANGED <<connection, packets>>

Restart(n) == ~up[n] /\ Begin(n, connection[n] + 1)

Adopt(n, c) == up[n] /\ c > connection[n] /\ Begin(n, c)

Next ==
    \/ \E n \in Writer, s \in Stream, length \in Length : Write(n, s, length)
    \/ \E n \in Publisher : Publish(n)
    \/ \E n \in Prober : Probe(n)
    \/ \E n \in Node :
          \/ SendNew(n) \/ SendAck(n) \/ QueuePing(n)
          \/ \E f \in sender[n].pending : SendPending(n, f)
          \/ \E f \in Extra : SendExtra(n, f)
          \/ \E p \in packets : Receive(n, p)
          \/ \E s \in Readable : Read(n, s)
          \/ \E c \in {p.connection : p \in packets} : Adopt(n, c)
    \/ \E n \in Crasher : Crash(n) \/ Restart(n)

Spec == Init /\ [][Next]_vars

\* No stream starves.  Its fairness is strong, because the other streams may
\* take the connection's credit each time that there is some.
Fairness ==
    /\ \A n \in Prober : WF_vars(Probe(n))
    /\ \A n \in Node :
          /\ \A s \in Stream :
                SF_vars(SendNew(n) /\ sender'[n].sent[s] > sender[n].sent[s])
          /\ WF_vars(SendAck(n))
          /\ WF_vars(\E f \in sender[n].pending : SendPending(n, f))
          /\ WF_vars(\E p \in packets : Receive(n, p))
          /\ WF_vars(\E s \in Readable : Read(n, s))

FairSpec == Spec /\ Fairness

=============================================================================
