---------------------- MODULE TextbookCongestionControl ---------------------
(***************************************************************************)
(* One sender with a congestion window. Jacobson, "Congestion Avoidance    *)
(* and Control", 1988; RFC 5681, section 3.1; RFC 9002, section 7.3.       *)
(*                                                                         *)
(* The window limits the packets in flight. Nothing tells the sender how   *)
(* much the network can carry, so it increases the window until a packet   *)
(* is lost. In slow start the window doubles in each round-trip time       *)
(* (RTT). From a threshold on, it grows by one packet in each RTT. A loss  *)
(* halves it. That is additive increase, multiplicative decrease (AIMD).   *)
(*                                                                         *)
(* Each packet has its own acknowledgement (ACK) and its own timeout. A    *)
(* message that was sent may arrive at any later time, twice, or never.    *)
(* Not modelled: time, the queues that cause the losses, and other         *)
(* senders.                                                                *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
  PacketCount,     \* the length of the transfer
  FirstWindow,
  FirstThreshold

VARIABLES
  unsent,    \* the packets that have yet to be sent, or sent again
  inFlight,  \* the packets that are neither acknowledged nor given up as lost
  cwnd,      \* the congestion window, in packets
  ssthresh,  \* the threshold at which slow start ends
  credit,    \* the ACKs that count towards the next additive increase
  old,       \* the packets in flight that were sent before the last decrease
  messages   \* every message that was ever sent

window == <<cwnd, ssthresh, credit>>
vars == <<unsent, inFlight, window, old, messages>>

Packet == 1..PacketCount
Data(p) == [type |-> "Data", source |-> "alice", dest |-> "server", id |-> p]
Ack(p) == [type |-> "Ack", source |-> "server", dest |-> "alice", id |-> p]

TypeOK ==
  /\ unsent \subseteq Packet
  /\ inFlight \subseteq Packet \ unsent
  /\ cwnd \in Nat /\ ssthresh \in Nat /\ credit \in Nat
  /\ old \subseteq inFlight
  /\ \A m \in messages : Data(m.id) \in messages

Init ==
  /\ unsent = Packet
  /\ inFlight = {}
  /\ cwnd = FirstWindow /\ ssthresh = FirstThreshold /\ credit = 0
  /\ old = {}
  /\ messages = {}

-----------------------------------------------------------------------------
(***************************************************************************)
(* The window                                                              *)
(***************************************************************************)
\* Slow start adds a packet for each ACK. Congestion avoidance adds one for each
\* whole window of ACKs, which takes an RTT.
Increase ==
  /\ IF cwnd < ssthresh \/ credit + 1 >= cwnd
     THEN cwnd' = cwnd + 1 /\ credit' = 0
     ELSE cwnd' = cwnd /\ credit' = credit + 1
  /\ UNCHANGED ssthresh

Half == IF cwnd < 2 THEN 1 ELSE cwnd \div 2

\* The sender may go below half, and return there by slow start. TCP goes to one
\* packet after a timeout.
Decrease ==
  /\ ssthresh' = Half
  /\ cwnd' \in 1..Half
  /\ credit' = 0

\* One full queue often drops several packets. They were all sent with the old
\* window, so they say nothing about the new one.
IsOld(p) == p \in old

-----------------------------------------------------------------------------
(***************************************************************************)
(* The sender and the receiver                                             *)
(***************************************************************************)
SendPacket(p) ==
  /\ p \in unsent /\ \A q \in unsent : p <= q
  /\ Cardinality(inFlight) < cwnd
  /\ unsent' = unsent \ {p}
  /\ inFlight' = inFlight \cup {p}
  /\ messages' = messages \cup {Data(p)}
  /\ UNCHANGED <<window, old>>

Acknowledge(p) ==
  /\ Data(p) \in messages
  /\ messages' = messages \cup {Ack(p)}
  /\ UNCHANGED <<unsent, inFlight, window, old>>

\* The packet has left the network, which makes room for another. A sender may
\* always forgo an increase, for example at a largest window.
CountAck(p) ==
  /\ Ack(p) \in messages
  /\ p \in inFlight
  /\ inFlight' = inFlight \ {p}
  /\ old' = old \ {p}
  /\ (~IsOld(p) /\ Increase) \/ UNCHANGED window
  /\ UNCHANGED <<unsent, messages>>

\* The packet's timeout. The sender takes it for a sign of congestion, although
\* the packet or its ACK may only be late.
DetectLoss(p) ==
  /\ p \in inFlight
  /\ inFlight' = inFlight \ {p}
  /\ unsent' = unsent \cup {p}
  /\ IF IsOld(p) THEN old' = old \ {p} /\ UNCHANGED window
     ELSE old' = inFlight' /\ Decrease
  /\ UNCHANGED messages

-----------------------------------------------------------------------------
Next ==
  \E p \in Packet :
    SendPacket(p) \/ Acknowledge(p) \/ CountAck(p) \/ DetectLoss(p)

Spec == Init /\ [][Next]_vars

\* WF says that an action which stays enabled is eventually taken. SF says so
\* even if it is only enabled again and again: an ACK does not always come late.
FairSpec ==
  /\ Spec
  /\ \A p \in Packet :
       /\ SF_vars(SendPacket(p))
       /\ WF_vars(Acknowledge(p))
       /\ SF_vars(CountAck(p))

-----------------------------------------------------------------------------
(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
\* The window always admits a packet.
CwndAtLeastOneInv == cwnd >= 1

\* The sender is done with a packet only after it has arrived.
DeliveredInv ==
  \A p \in Packet \ (unsent \cup inFlight) : Ack(p) \in messages

\* A sender sends only within its window. A decrease can leave it beyond that.
InflightLeCwndProp ==
  [][inFlight' \ inFlight # {} => Cardinality(inFlight') <= cwnd]_vars

\* The window grows only when a packet that was sent with it leaves the network.
GrowthIsEarnedProp ==
  [][cwnd' > cwnd => (inFlight \ old) \ inFlight' # {}]_vars

\* From the threshold on, the window grows by one for a whole window of ACKs.
AdditiveIncreaseProp ==
  [][cwnd >= ssthresh /\ cwnd' > cwnd =>
       cwnd' = cwnd + 1 /\ credit + 1 >= cwnd]_vars

\* The first loss in a window at least halves it, and further ones do not.
HalveOnceProp ==
  [][\A p \in unsent' \ unsent :
       IF p \in old THEN cwnd' = cwnd ELSE cwnd' = 1 \/ 2 * cwnd' <= cwnd]_vars

\* However many packets are lost, all of them arrive, and the transfer ends.
TransferEndsProp ==
  <>(unsent \cup inFlight = {} /\ \A p \in Packet : Ack(p) \in messages)

=============================================================================
