------------------------ MODULE TcpStreamProperties ------------------------
(***************************************************************************)
(* The properties of TcpStream.tla, and the retransmission and fairness    *)
(* that delivery needs.                                                    *)
(***************************************************************************)
EXTENDS TcpStream

Stream == INSTANCE ByteStream

RefinesByteStream == Stream!Spec

\* The received items are a prefix of the written ones.
InOrderInv == read \o buffer = SubSeq(written, 1, Received)

\* Every acknowledged item has been received.
AckedIsReceivedInv == "receiver" \notin left => acked <= Received

\* The sender exceeds the receive window by at most one probe.
NoOverrunInv == "sender" \notin left => sent <= Max(edge, acked + 1)

\* Out-of-order items lie within the receive window.
BoundedMemoryInv == \A n \in ahead : n > Received + 1 /\ n <= Room

\* A stale ACK does not shrink the window.
WindowStaysProp == [][left' = left => edge' >= edge]_vars

----------------------------------------------------------------------------
(***************************************************************************)
(* The network loses segments, but not every copy.  The receiving user     *)
(* keeps reading, and neither end drops the connection.                    *)
(***************************************************************************)
\* The oldest unacknowledged item is retransmitted.
Resend ==
    /\ acked < sent
    /\ data' = data \cup {acked + 1}
    /\ UNCHANGED <<written, sent, acked, edge, receiver, left>>

Lose ==
    /\ \/ \E n \in data : data' = data \ {n} /\ UNCHANGED acks
       \/ \E ack \in acks : acks' = acks \ {ack} /\ UNCHANGED data
    /\ UNCHANGED <<written, sent, acked, edge, buffer, ahead, read, left>>

\* Every segment is acknowledged, also a discarded one or a SYN.  A window
\* update is sent only once, so no fairness applies to it.
Answer ==
    /\ data # {} \/ edge = 0
    /\ Acknowledge

Stay ==
    \/ Write \/ Close \/ Send \/ Probe \/ Resend
    \/ \E ack \in acks : Learn(ack)
    \/ \E n \in Item : Receive(n)
    \/ Acknowledge \/ Read
    \/ Lose

Newest == [acked |-> Received, edge |-> Room]

\* Only retransmission gets a segment through, and that ends with the sender.
Fairness ==
    /\ WF_vars(Send) /\ WF_vars(Probe) /\ WF_vars(Resend)
    /\ WF_vars(Read)
    /\ SF_vars("sender" \notin left /\ Receive(Received + 1))
    /\ SF_vars(Answer)
    /\ SF_vars(Learn(Newest))

FairSpec == Init /\ [][Stay]_vars /\ Fairness

DeliveredProp == \A n \in Item : Len(written) >= n ~> Len(read) >= n

----------------------------------------------------------------------------
\* Expected to fail: a byte waits for a zero window to open.
DebugClosed == ~(left = {} /\ acked = edge /\ Len(written) > edge)

============================================================================
