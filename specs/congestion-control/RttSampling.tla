---------------------------- MODULE RttSampling ----------------------------
(***************************************************************************)
(* The packet that a sender times to estimate the round-trip time (RTT).   *)
(* The ACK of a retransmitted packet may be for either copy, so such a     *)
(* packet gives no sample. This is Karn's rule: RFC 6298, section 3.       *)
(*                                                                         *)
(* Not modelled: the windows, the network, and the length of a sample.     *)
(* CongestionControl.tla says when packets are sent.                       *)
(***************************************************************************)
EXTENDS Integers

CONSTANT MaxPacket  \* a bound on the packets of a connection

VARIABLES
    sent,       \* the last packet sent; a timeout moves it back
    highest,    \* the highest packet ever sent
    acked,      \* the cumulative acknowledgement
    timed,      \* the packet that is being timed, or 0
    resent      \* the unacknowledged packets that were sent more than once

vars == <<sent, highest, acked, timed, resent>>

Packet == 1..MaxPacket
Max(m, n) == IF m > n THEN m ELSE n

TypeOK ==
    /\ highest \in 0..MaxPacket /\ sent \in 0..highest /\ acked \in 0..sent
    /\ timed = 0 \/ timed \in acked + 1..highest
    /\ resent \subseteq acked + 1..highest

Init == sent = 0 /\ highest = 0 /\ acked = 0 /\ timed = 0 /\ resent = {}

----------------------------------------------------------------------------
\* After a timeout, the packets up to `highest' are retransmissions.
MayTime(packet) == packet > highest

\* The packets up to `last' are sent. Any one of them is timed, one at a time.
Send(last) ==
    /\ last > sent
    /\ sent' = last
    /\ highest' = Max(highest, last)
    /\ LET new == {p \in sent + 1..last : MayTime(p)}
       IN  timed' \in IF timed = 0 /\ new # {} THEN new ELSE {timed}
    /\ resent' = resent \cup {p \in sent + 1..last : p <= highest}
    /\ UNCHANGED acked

\* An ACK that covers the timed packet gives the sample.
Ack(packet) ==
    /\ packet \in acked + 1..highest
    /\ acked' = packet
    /\ sent' = Max(sent, packet)
    /\ timed' = IF packet >= timed THEN 0 ELSE timed
    /\ resent' = {p \in resent : p > packet}
    /\ UNCHANGED highest

ResendOldest ==
    /\ acked < sent
    /\ resent' = resent \cup {acked + 1}
    /\ UNCHANGED <<highest, acked>>

FastRetransmit == ResendOldest /\ timed' = 0 /\ UNCHANGED sent

\* A partial ACK retransmits a packet from before the fast retransmit. The
\* ACK of a later packet has to wait for it, and so gives no sample either.
RetransmitNext == ResendOldest /\ timed' = 0 /\ UNCHANGED sent

Timeout == ResendOldest /\ timed' = 0 /\ sent' = acked + 1

\* The user gives up, or the sender crashes.
Close == sent' = 0 /\ highest' = 0 /\ acked' = 0 /\ timed' = 0 /\ resent' = {}

Next ==
    \/ \E packet \in Packet : Send(packet) \/ Ack(packet)
    \/ FastRetransmit \/ RetransmitNext \/ Timeout \/ Close

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* Every sample comes from a packet that was sent once.
KarnInv == timed \notin resent

============================================================================
