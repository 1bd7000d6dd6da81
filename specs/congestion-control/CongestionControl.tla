------------------------- MODULE CongestionControl -------------------------
(***************************************************************************)
(* One NewReno sender and a shared bottleneck queue: slow start, congestion*)
(* avoidance, fast retransmit and fast recovery (RFC 5681, RFC 6582).  With*)
(* ECN, the queue marks packets before it has to drop any (RFC 3168).      *)
(*                                                                         *)
(* Other senders appear only as a queue that may be full.  FairShare.tla   *)
(* has several senders.                                                    *)
(*                                                                         *)
(* Not modelled: time.  The retransmission timer may expire whenever a     *)
(* packet is unacknowledged.                                               *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS
    MaxPacket,      \* a bound on the packets of a connection
    FirstWindow,    \* the initial window
    MaxWindow,      \* the receive window
    Duplicates,     \* the number of duplicate ACKs that show a loss: 3
    Room,           \* a queue of at least this length may drop
    MarkFrom        \* a queue of at least this length may mark

VARIABLES
    written,    \* the number of packets that the user has written
    sent,       \* the last packet sent; a timeout moves it back
    acked,      \* the cumulative acknowledgement
    dups,       \* the number of duplicate ACKs
    phase,      \* "open", "reduced" (by a mark), "recovery" or "timeout"
    recover,    \* the last packet sent before the last loss or mark
    cwnd,       \* the congestion window
    ssthresh,   \* the slow start threshold
    credit,     \* packets acknowledged towards its next increase
    data,       \* packets on their way to the queue
    queue,      \* packets in the queue, or on their way to the receiver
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
(* The congestion window.                                                  *)
(***************************************************************************)
\* Each duplicate ACK shows that a packet has left the network.
Inflight == sent - acked - dups

\* The packets that an ACK covers beyond the window may count for the next.
Surplus(count) == IF cwnd < ssthresh THEN 0 ELSE credit + count - cwnd

\* Slow start adds a packet for each ACK, and congestion avoidance one for
\* each RTT.  A window that is not full is untested, and does not grow.
Grow(count) ==
    IF Inflight < cwnd THEN UNCHANGED window
    ELSE IF cwnd >= ssthresh /\ credit + count < cwnd
    THEN credit' = credit + count /\ UNCHANGED <<cwnd, ssthresh>>
    ELSE /\ cwnd' = Min(cwnd + 1, MaxWindow) /\ UNCHANGED ssthresh
         /\ credit' \in {0, Min(Surplus(count), cwnd)}

\* Packets that duplicate ACKs admitted beyond the window do not count.
Half == Max(Min(cwnd, sent - acked) \div 2, 2)

Reduce == ssthresh' = Half /\ cwnd' = Min(cwnd, Half) /\ credit' = 0

\* Marks shrink a window down to a single packet: RFC 3168, section 6.1.2.
HalfOnMark == Max(Min(cwnd, sent - acked) \div 2, 1)

ReduceOnMark == ssthresh' = Half /\ cwnd' = HalfOnMark /\ credit' = 0

----------------------------------------------------------------------------
(***************************************************************************)
(* The sender.                                                             *)
(***************************************************************************)
Transmit(number) == data' = Append(data, number)

\* The user writes again when all packets are acknowledged.
Write(count) ==
    /\ acked = written
    /\ written + count <= MaxPacket
    /\ written' = written + count
    /\ UNCHANGED <<sent, acked, dups, phase, recover, window>>
    /\ UNCHANGED <<network, received>>

\* If a marked ACK covered all packets, the reaction ends with the next one.
Send ==
    /\ sent < written
    /\ Inflight < cwnd
    /\ sent - acked < MaxWindow
    /\ sent' = sent + 1
    /\ Transmit(sent + 1)
    /\ phase' = IF phase = "reduced" /\ acked >= recover THEN "open" ELSE phase
    /\ UNCHANGED <<written, acked, dups, recover, window>>
    /\ UNCHANGED <<queue, acks, received>>

NextAck == Head(acks)
TakeAck == acks # <<>> /\ acks' = Tail(acks)

IsReacting == phase \in {"reduced", "recovery"}

\* All marks until `recover' is passed count as one congestion event.
IsNewMark == NextAck.marked /\ NextAck.acked > recover /\ ~IsReacting

\* Duplicate ACKs are limited to the outstanding packets, less the lost one.
Departed(count, outstanding) == Max(0, Min(count, outstanding - 1))

\* The ACK covers all packets sent before the loss.  After a timeout it must
\* cover more, because needless retransmissions cause duplicates of it.
IsOver == IF phase = "timeout" THEN NextAck.acked > recover
                               ELSE NextAck.acked >= recover

\* In fast recovery, a partial ACK shows that the next packet is lost too.
Ack ==
    /\ TakeAck /\ NextAck.acked > acked /\ ~IsNewMark
    /\ LET count == NextAck.acked - acked
           isPartial == phase = "recovery" /\ ~IsOver
       IN  /\ phase' = IF IsOver THEN "open" ELSE phase
           /\ dups' = IF isPartial
                THEN Departed(dups + 1 - count, sent - NextAck.acked) ELSE 0
           /\ IF isPartial THEN Transmit(NextAck.acked + 1) ELSE UNCHANGED data
           /\ IF IsReacting THEN UNCHANGED window ELSE Grow(count)
    /\ acked' = NextAck.acked
    /\ sent' = Max(sent, NextAck.acked)
    /\ UNCHANGED <<written, recover, queue, received>>

EcnMark ==
    /\ TakeAck /\ NextAck.acked > acked /\ IsNewMark
    /\ acked' = NextAck.acked
    /\ sent' = Max(sent, NextAck.acked)
    /\ dups' = 0
    /\ phase' = "reduced" /\ recover' = sent'
    /\ ReduceOnMark
    /\ UNCHANGED <<written, data, queue, received>>

\* Duplicate ACKs after a timeout show no new loss: RFC 6582, section 4.
IsLoss ==
    /\ NextAck.acked = acked
    /\ Departed(dups + 1, sent - acked) = Duplicates
    /\ phase \in {"open", "reduced"}

\* An ACK below the cumulative acknowledgement was reordered, and is ignored.
DupAck ==
    /\ TakeAck /\ NextAck.acked <= acked /\ ~IsLoss
    /\ dups' = IF NextAck.acked < acked THEN dups
                                     ELSE Departed(dups + 1, sent - acked)
    /\ UNCHANGED <<written, sent, acked, phase, recover, window>>
    /\ UNCHANGED <<data, queue, received>>

\* Fast retransmit, and the start of fast recovery.
ThreeDup ==
    /\ TakeAck /\ NextAck.acked <= acked /\ IsLoss
    /\ dups' = Duplicates
    /\ phase' = "recovery" /\ recover' = Max(sent, recover)
    /\ Transmit(acked + 1)
    /\ IF phase = "open" THEN Reduce ELSE UNCHANGED window
    /\ UNCHANGED <<written, sent, acked, queue, received>>

\* The retransmission timeout.  All packets in flight count as lost, and slow
\* start begins again with one packet.
Rto ==
    /\ acked < sent
    /\ ssthresh' = IF acked >= recover THEN Half ELSE ssthresh
    /\ cwnd' = 1 /\ credit' = 0
    /\ dups' = 0
    /\ phase' = "timeout" /\ recover' = Max(sent, recover)
    /\ sent' = acked + 1
    /\ Transmit(acked + 1)
    /\ UNCHANGED <<written, acked, queue, acks, received>>

\* Nothing was sent for an RTO, so the window would be sent as one burst.
\* RFC 5681, section 4.1.
IdleRestart ==
    /\ acked = written /\ cwnd > FirstWindow
    /\ cwnd' = FirstWindow /\ credit' = 0
    /\ phase' = IF IsReacting THEN "open" ELSE phase
    /\ UNCHANGED <<numbers, recover, ssthresh, network, received>>

\* The user gives up, or the sender crashes.  The next connection ignores
\* the old packets.
BeginAnew ==
    /\ written' = 0 /\ sent' = 0 /\ acked' = 0 /\ dups' = 0
    /\ phase' = "open" /\ recover' = 0
    /\ cwnd' = FirstWindow /\ ssthresh' = MaxWindow /\ credit' = 0
    /\ data' = <<>> /\ queue' = <<>> /\ acks' = <<>>
    /\ received' = {}

----------------------------------------------------------------------------
(***************************************************************************)
(* The bottleneck queue, and the receiver.                                 *)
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

\* Longest queue drop: a full queue makes room for another sender's packet.
\* Room = 0 stands for other senders, which can fill the queue by themselves.
PushOut ==
    /\ Room = 0 /\ queue # <<>>
    /\ queue' = SubSeq(queue, 1, Len(queue) - 1)
    /\ UNCHANGED <<sender, data, acks, received>>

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

\* Out-of-order packets expire, because the sender may be gone.  A live sender
\* retransmits them.
Discard ==
    /\ received # 1..InOrder(received)
    /\ received' = 1..InOrder(received)
    /\ UNCHANGED <<sender, network>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Faults: loss, duplication and reordering.                               *)
(***************************************************************************)
Without(link, i) == SubSeq(link, 1, i - 1) \o SubSeq(link, i + 1, Len(link))
Insert(link, i, packet) ==
    SubSeq(link, 1, i - 1) \o <<packet>> \o SubSeq(link, i, Len(link))

Disturbed(link) ==
    LET Index == DOMAIN link
    IN  {Without(link, i) : i \in Index}
        \cup {Insert(link, j + 1, link[i]) : i, j \in Index}
        \cup {Insert(Without(link, i), j, link[i]) : i, j \in Index}

DisturbData(link) ==
    data' = link /\ UNCHANGED <<sender, queue, acks, received>>
DisturbAcks(link) ==
    acks' = link /\ UNCHANGED <<sender, data, queue, received>>

----------------------------------------------------------------------------
Next ==
    \/ \E count \in Packet : Write(count)
    \/ Send \/ Ack \/ EcnMark \/ DupAck \/ ThreeDup \/ Rto
    \/ IdleRestart \/ BeginAnew
    \/ Enqueue \/ Mark \/ DropTail \/ PushOut \/ Receive \/ Discard
    \/ \E link \in Disturbed(data) : DisturbData(link)
    \/ \E link \in Disturbed(acks) : DisturbAcks(link)

Spec == Init /\ [][Next]_vars

============================================================================
