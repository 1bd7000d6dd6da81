------------------------- MODULE CongestionControl -------------------------
(***************************************************************************)
(* A sender finds out how much it may send through a queue that it shares  *)
(* with others.  TCP's slow start, congestion avoidance, fast retransmit   *)
(* and fast recovery: RFC 5681 and RFC 6582 (NewReno).  A queue can also   *)
(* mark packets before it has to drop any (RFC 3168).                      *)
(*                                                                         *)
(* Of the others nothing is seen here but that the queue may be full.      *)
(* FairShare.tla shows what becomes of several senders.                    *)
(*                                                                         *)
(* Not modelled: time.  The timer may fire while anything is not           *)
(* acknowledged, and nothing is said about how fast the sender is.         *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS
    MaxPacket,      \* a bound: so many packets are sent
    FirstWindow,    \* the sender begins with this window
    MaxWindow,      \* the receiver has room for so many packets
    Duplicates,     \* so many equal acknowledgements tell of a loss: 3
    Room,           \* so many packets always find room in the queue
    MarkFrom        \* a packet that finds so many in it may be marked

VARIABLES
    written,    \* how many packets the user wants to send
    sent,       \* the last packet that was sent.  A timeout goes back
    acked,      \* the last packet that is acknowledged, with all before it
    dups,       \* how often that was said again
    phase,      \* "open", or how the sender has learned of congestion
    recover,    \* the last packet that had been sent by then
    cwnd,       \* the congestion window: so many packets may be under way
    ssthresh,   \* up to here the window grows fast
    credit,     \* packets acknowledged since it last grew slowly
    data,       \* packets on their way to the queue
    queue,      \* packets in it, and on their way to the receiver
    acks,       \* acknowledgements on their way back
    received    \* the numbers of the packets that have arrived

numbers == <<written, sent, acked, dups>>
window == <<cwnd, ssthresh, credit>>
sender == <<numbers, phase, recover, window>>
network == <<data, queue, acks>>
vars == <<sender, network, received>>

Packet == 1..MaxPacket
Min(m, n) == IF m < n THEN m ELSE n
Max(m, n) == IF m > n THEN m ELSE n

Init ==
    /\ written = 0 /\ sent = 0 /\ acked = 0 /\ dups = 0
    /\ phase = "open" /\ recover = 0
    /\ cwnd = FirstWindow /\ ssthresh = MaxWindow /\ credit = 0
    /\ data = <<>> /\ queue = <<>> /\ acks = <<>>
    /\ received = {}

----------------------------------------------------------------------------
(***************************************************************************)
(* The window.                                                             *)
(***************************************************************************)
\* A duplicate was sent for another packet, which has left the network.
Inflight == sent - acked - dups

\* Slow start: one more for each acknowledgement, so twice as many with each
\* round trip.  Then one more with each round trip.  A window that is not used
\* up tells nothing about the network, and does not grow.
Grow(count) ==
    IF Inflight < cwnd THEN UNCHANGED window
    ELSE IF cwnd >= ssthresh /\ credit + count < cwnd
    THEN credit' = credit + count /\ UNCHANGED <<cwnd, ssthresh>>
    ELSE cwnd' = Min(cwnd + 1, MaxWindow) /\ credit' = 0 /\ UNCHANGED ssthresh

\* What duplicates have admitted beyond the window does not count.
Half == Max(Min(cwnd, sent - acked) \div 2, 2)

Reduce == ssthresh' = Half /\ cwnd' = Min(cwnd, Half) /\ credit' = 0

\* Marks shrink a window down to a single packet: RFC 3168, section 6.1.2.
HalfOnMark == Max(Min(cwnd, sent - acked) \div 2, 1)

ReduceOnMark == ssthresh' = Half /\ cwnd' = HalfOnMark /\ credit' = 0

----------------------------------------------------------------------------
(***************************************************************************)
(* The sender.                                                             *)
(***************************************************************************)
Post(number) == data' = Append(data, number)

\* The user waits until all is acknowledged, and then goes on.
Write(count) ==
    /\ acked = written
    /\ written + count <= MaxPacket
    /\ written' = written + count
    /\ UNCHANGED <<sent, acked, dups, phase, recover, window>>
    /\ UNCHANGED <<network, received>>

Send ==
    /\ sent < written
    /\ Inflight < cwnd
    /\ sent - acked < MaxWindow
    /\ sent' = sent + 1
    /\ Post(sent + 1)
    /\ UNCHANGED <<written, acked, dups, phase, recover, window>>
    /\ UNCHANGED <<queue, acks, received>>

Heard == Head(acks)
Hear == acks # <<>> /\ acks' = Tail(acks)

IsReacting == phase \in {"reduced", "recovery"}

\* All marks that come back until `recover' is passed are one sign.
IsSign == Heard.marked /\ Heard.acked > recover /\ ~IsReacting

\* At least one packet is missing, or there would be no duplicates.
Departed(count, outstanding) == Max(0, Min(count, outstanding - 1))

\* All is acknowledged that had been sent when the sender began to react.
\* After a timeout that may be what had arrived before.
IsOver == IF phase = "timeout" THEN Heard.acked > recover
                               ELSE Heard.acked >= recover

\* In recovery, an acknowledgement of less than that names the next packet
\* that is lost.
Ack ==
    /\ Hear /\ Heard.acked > acked /\ ~IsSign
    /\ LET count == Heard.acked - acked
           isPartial == phase = "recovery" /\ ~IsOver
       IN  /\ phase' = IF IsOver THEN "open" ELSE phase
           /\ dups' = IF isPartial
                THEN Departed(dups + 1 - count, sent - Heard.acked) ELSE 0
           /\ IF isPartial THEN Post(Heard.acked + 1) ELSE UNCHANGED data
           /\ IF IsReacting THEN UNCHANGED window ELSE Grow(count)
    /\ acked' = Heard.acked
    /\ sent' = Max(sent, Heard.acked)
    /\ UNCHANGED <<written, recover, queue, received>>

EcnMark ==
    /\ Hear /\ Heard.acked > acked /\ IsSign
    /\ acked' = Heard.acked
    /\ sent' = Max(sent, Heard.acked)
    /\ dups' = 0
    /\ phase' = "reduced" /\ recover' = sent'
    /\ ReduceOnMark
    /\ UNCHANGED <<written, data, queue, received>>

\* After a timeout packets are sent again that had arrived.  The duplicates
\* that answer them tell of no loss.
IsLoss ==
    /\ Heard.acked = acked
    /\ Departed(dups + 1, sent - acked) = Duplicates
    /\ phase \in {"open", "reduced"}

\* Nothing new.  One that was overtaken on its way says less than is known.
DupAck ==
    /\ Hear /\ Heard.acked <= acked /\ ~IsLoss
    /\ dups' = IF Heard.acked < acked THEN dups
                                     ELSE Departed(dups + 1, sent - acked)
    /\ UNCHANGED <<written, sent, acked, phase, recover, window>>
    /\ UNCHANGED <<data, queue, received>>

\* Fast retransmit: the packet is sent again before the timer fires.
ThreeDup ==
    /\ Hear /\ Heard.acked <= acked /\ IsLoss
    /\ dups' = Duplicates
    /\ phase' = "recovery" /\ recover' = Max(sent, recover)
    /\ Post(acked + 1)
    /\ IF phase = "open" THEN Reduce ELSE UNCHANGED window
    /\ UNCHANGED <<written, sent, acked, queue, received>>

\* Nothing is heard any more.  What is under way is taken for lost, and the
\* sender begins again with a single packet.
Rto ==
    /\ acked < sent
    /\ ssthresh' = IF acked >= recover THEN Half ELSE ssthresh
    /\ cwnd' = 1 /\ credit' = 0
    /\ dups' = 0
    /\ phase' = "timeout" /\ recover' = Max(sent, recover)
    /\ sent' = acked + 1
    /\ Post(acked + 1)
    /\ UNCHANGED <<written, acked, queue, acks, received>>

\* Nothing was sent for an RTO, so the window would be sent as one burst.
\* RFC 5681, section 4.1.
IdleRestart ==
    /\ acked = written /\ cwnd > FirstWindow
    /\ cwnd' = FirstWindow /\ credit' = 0
    /\ phase' = IF IsReacting THEN "open" ELSE phase
    /\ UNCHANGED <<numbers, recover, ssthresh, network, received>>

\* The user gives up, or the sender crashes.  What follows is another
\* connection, to which old packets mean nothing.
BeginAnew ==
    /\ written' = 0 /\ sent' = 0 /\ acked' = 0 /\ dups' = 0
    /\ phase' = "open" /\ recover' = 0
    /\ cwnd' = FirstWindow /\ ssthresh' = MaxWindow /\ credit' = 0
    /\ data' = <<>> /\ queue' = <<>> /\ acks' = <<>>
    /\ received' = {}

----------------------------------------------------------------------------
(***************************************************************************)
(* The queue, and the receiver behind it.                                  *)
(***************************************************************************)
Arrive == data # <<>> /\ data' = Tail(data)

Enqueue ==
    /\ Arrive
    /\ queue' = Append(queue, [number |-> Head(data), marked |-> FALSE])
    /\ UNCHANGED <<sender, acks, received>>

Mark ==
    /\ Arrive /\ Len(queue) >= MarkFrom
    /\ queue' = Append(queue, [number |-> Head(data), marked |-> TRUE])
    /\ UNCHANGED <<sender, acks, received>>

\* The queue is full.
DropTail ==
    /\ Arrive /\ Len(queue) >= Room
    /\ UNCHANGED <<sender, queue, acks, received>>

\* The last packet before a gap.
InOrder(set) ==
    CHOOSE n \in 0..MaxPacket : 1..n \subseteq set /\ n + 1 \notin set

Receive ==
    /\ queue # <<>>
    /\ queue' = Tail(queue)
    /\ received' = received \cup {Head(queue).number}
    /\ acks' = Append(acks,
            [acked |-> InOrder(received'), marked |-> Head(queue).marked])
    /\ UNCHANGED <<sender, data>>

\* A gap stays open for long: the sender may be gone.  The receiver does not
\* keep what is behind it.  A sender that is still there sends it again.
Discard ==
    /\ received # 1..InOrder(received)
    /\ received' = 1..InOrder(received)
    /\ UNCHANGED <<sender, network>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Faults.  Networks lose packets, double them, and let them overtake.     *)
(***************************************************************************)
Without(road, i) == SubSeq(road, 1, i - 1) \o SubSeq(road, i + 1, Len(road))
Insert(road, i, packet) ==
    SubSeq(road, 1, i - 1) \o <<packet>> \o SubSeq(road, i, Len(road))

Disturbed(road) ==
    LET Place == DOMAIN road
    IN  {Without(road, i) : i \in Place}
        \cup {Insert(road, j + 1, road[i]) : i, j \in Place}
        \cup {Insert(Without(road, i), j, road[i]) : i, j \in Place}

DisturbData(road) ==
    data' = road /\ UNCHANGED <<sender, queue, acks, received>>
DisturbAcks(road) ==
    acks' = road /\ UNCHANGED <<sender, data, queue, received>>

----------------------------------------------------------------------------
Next ==
    \/ \E count \in Packet : Write(count)
    \/ Send \/ Ack \/ EcnMark \/ DupAck \/ ThreeDup \/ Rto
    \/ IdleRestart \/ BeginAnew
    \/ Enqueue \/ Mark \/ DropTail \/ Receive \/ Discard
    \/ \E road \in Disturbed(data) : DisturbData(road)
    \/ \E road \in Disturbed(acks) : DisturbAcks(road)

Spec == Init /\ [][Next]_vars

============================================================================
