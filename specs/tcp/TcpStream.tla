----------------------------- MODULE TcpStream -----------------------------
(***************************************************************************)
(* One direction of a TCP connection: sequence numbers, acknowledgements   *)
(* and the receive window.  RFC 9293, sections 3.4 and 3.8.                *)
(*                                                                         *)
(* The stream consists of items: its bytes, and the FIN, which also takes a*)
(* sequence number.  Each item is a segment.                               *)
(*                                                                         *)
(* A segment that was sent once can arrive at any time, twice, or never.   *)
(* TcpStreamProperties.tla adds loss and retransmission, for liveness.     *)
(*                                                                         *)
(* Items are numbered from the start of the stream.  TcpConnection.tla has *)
(* the numbers that wrap around, and TcpCongestion.tla the second window.  *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    MaxItem,    \* a bound on the bytes, including the FIN
    Buffer      \* the size of the receive buffer

VARIABLES
    written,    \* the sender: what its user has written
    sent,       \* the sender: how many items it has sent; SND.NXT
    acked,      \* the sender: how many are acknowledged; SND.UNA
    edge,       \* the sender: the last item that the window admits
    data,       \* the numbers of the items in flight
    acks,       \* acknowledgements in flight: [acked, edge]
    buffer,     \* the receiver: in order, and not yet read
    ahead,      \* the receiver: the numbers of out-of-order items
    read,       \* what the receiver's user has read
    left        \* the ends that have dropped the connection

sender == <<sent, acked, edge, data>>
receiver == <<acks, buffer, ahead, read>>
vars == <<written, sender, receiver, left>>

End == 0
Item == 1..MaxItem
Side == {"sender", "receiver"}
Max(m, n) == IF m > n THEN m ELSE n

TypeOK ==
    /\ written \in Seq(0..MaxItem)
    /\ sent \in 0..Len(written)
    /\ acked \in 0..sent
    /\ edge \in 0..MaxItem + Buffer
    /\ data \subseteq 1..sent
    /\ acks \subseteq [acked : 0..sent, edge : 0..MaxItem + Buffer]
    /\ buffer \in Seq(0..MaxItem)
    /\ ahead \subseteq Item
    /\ read \in Seq(0..MaxItem)
    /\ left \subseteq Side

\* There is no window before the handshake, whose segments are among `acks'.
Init ==
    /\ written = <<>>
    /\ sent = 0 /\ acked = 0 /\ edge = 0
    /\ data = {}
    /\ acks = {}
    /\ buffer = <<>> /\ ahead = {} /\ read = <<>>
    /\ left = {}

----------------------------------------------------------------------------
(***************************************************************************)
(* The sender.                                                             *)
(***************************************************************************)
HasClosed == Len(written) > 0 /\ written[Len(written)] = End

\* A write to a dropped connection is never sent.
CanWrite ==
    /\ edge > 0 \/ "sender" \in left
    /\ ~HasClosed
    /\ Len(written) < MaxItem

Write ==
    /\ CanWrite
    /\ written' = Append(written, Len(written) + 1)
    /\ UNCHANGED <<sender, receiver, left>>

Close ==
    /\ CanWrite
    /\ written' = Append(written, End)
    /\ UNCHANGED <<sender, receiver, left>>

SendNext ==
    /\ "sender" \notin left
    /\ sent < Len(written)
    /\ sent' = sent + 1
    /\ data' = data \cup {sent + 1}
    /\ UNCHANGED <<written, acked, edge, receiver, left>>

Send ==
    /\ sent < edge
    /\ SendNext

\* A zero-window probe: one item beyond the window makes the receiver repeat
\* a window update that may have been lost.
Probe ==
    /\ sent = acked
    /\ sent >= edge
    /\ SendNext

\* ACKs may be reordered.  A stale ACK never shrinks the window.
Learn(ack) ==
    /\ "sender" \notin left
    /\ ack \in acks
    /\ acked' = Max(acked, ack.acked)
    /\ edge' = Max(edge, ack.edge)
    /\ UNCHANGED <<written, sent, data, receiver, left>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The receiver.                                                           *)
(***************************************************************************)
Received == Len(read) + Len(buffer)

\* The right edge of the receive window, which never moves back.
Room == Len(read) + Buffer

\* Out-of-order items are buffered until the gap is filled.
Receive(n) ==
    /\ "receiver" \notin left
    /\ n \in data
    /\ n \in Received + 1..Room
    /\ n \notin ahead
    /\ LET held == ahead \cup {n}
           last == CHOOSE m \in Received..Room :
                       /\ Received + 1..m \subseteq held
                       /\ m + 1 \notin held
       IN  /\ buffer' = buffer \o SubSeq(written, Received + 1, last)
           /\ ahead' = {m \in held : m > last}
    /\ UNCHANGED <<written, sender, acks, read, left>>

Acknowledge ==
    /\ "receiver" \notin left
    /\ acks' = acks \cup {[acked |-> Received, edge |-> Room]}
    /\ UNCHANGED <<written, sender, buffer, ahead, read, left>>

Read ==
    /\ buffer # <<>>
    /\ read' = read \o buffer
    /\ buffer' = <<>>
    /\ UNCHANGED <<written, sender, acks, ahead, left>>

----------------------------------------------------------------------------
(***************************************************************************)
(* A host crashes, receives a reset, or has closed in both directions.     *)
(***************************************************************************)
LeaveSender ==
    /\ "sender" \notin left
    /\ left' = left \cup {"sender"}
    /\ acked' = 0 /\ edge' = 0
    /\ UNCHANGED <<written, sent, data, receiver>>

LeaveReceiver ==
    /\ "receiver" \notin left
    /\ left' = left \cup {"receiver"}
    /\ buffer' = <<>> /\ ahead' = {}
    /\ UNCHANGED <<written, sender, acks, read>>

----------------------------------------------------------------------------
Next ==
    \/ Write \/ Close
    \/ Send \/ Probe
    \/ \E ack \in acks : Learn(ack)
    \/ \E n \in Item : Receive(n)
    \/ Acknowledge \/ Read
    \/ LeaveSender \/ LeaveReceiver

Spec == Init /\ [][Next]_vars

============================================================================
