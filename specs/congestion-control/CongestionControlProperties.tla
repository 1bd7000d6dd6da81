-------------------- MODULE CongestionControlProperties --------------------
(***************************************************************************)
(* What CongestionControl.tla promises, and what it needs for packets to   *)
(* arrive at last.                                                         *)
(***************************************************************************)
EXTENDS CongestionControl

TypeOK ==
    /\ written \in 0..MaxPacket /\ sent \in 0..written /\ acked \in 0..sent
    /\ dups \in 0..Max(0, sent - acked - 1)
    /\ phase \in {"open", "reduced", "recovery", "timeout"}
    /\ recover \in 0..written
    /\ cwnd \in 0..MaxWindow /\ ssthresh \in 2..MaxWindow
    /\ credit \in 0..MaxWindow
    /\ data \in Seq(Packet)
    /\ queue \in Seq([number : Packet, marked : BOOLEAN])
    /\ acks \in Seq([acked : 0..MaxPacket, marked : BOOLEAN])
    /\ received \subseteq Packet

Aimd == INSTANCE Aimd WITH window <- cwnd, reacting <- IsReacting

RefinesAimd == Aimd!Spec

\* There is always room for one packet, or nobody would hear of better times.
CwndAtLeastOneInv == cwnd >= 1

\* The receiver has room for every packet that arrives.
BoundedMemoryInv == \A n \in received : n <= InOrder(received) + MaxWindow

\* Nothing is sent that the window does not admit.
InflightLeCwndProp ==
    [][sent' > Max(sent, acked') => Inflight' <= cwnd']_vars

\* A threshold becomes smaller only when all is acknowledged that had been
\* sent when it became smaller before.
HalveOncePerWindowProp == [][ssthresh' < ssthresh => acked' >= recover]_vars

NoGrowthInRecoveryProp == [][IsReacting => cwnd' <= cwnd]_vars

\* A window grows because packets of a full window have arrived.
GrowthIsEarnedProp ==
    [][cwnd' > cwnd => acked' > acked /\ Inflight >= cwnd]_vars

\* A timeout says that nothing is known of the network any more.
SsthreshRuleProp ==
    [][phase' = "timeout" /\ phase # "timeout" =>
            cwnd' = 1 /\ ssthresh' <= Max(2, cwnd)]_vars

----------------------------------------------------------------------------
(***************************************************************************)
(* Packets are lost only where the queue is full, the timer waits long     *)
(* enough, and nobody gives up or is idle for long.                        *)
(***************************************************************************)
Listen == Ack \/ EcnMark \/ DupAck \/ ThreeDup

RtoInTime == data \o queue = <<>> /\ acks = <<>> /\ Rto

Stay ==
    \/ \E count \in Packet : Write(count)
    \/ Send \/ Listen \/ RtoInTime
    \/ Enqueue \/ Mark \/ DropTail \/ Receive \/ Discard

Fairness ==
    /\ WF_vars(Send) /\ WF_vars(Enqueue \/ DropTail) /\ WF_vars(Receive)
    /\ WF_vars(Listen) /\ WF_vars(RtoInTime)

FairSpec == Init /\ [][Stay]_vars /\ Fairness

LeavesRecoveryProp == phase = "recovery" ~> phase # "recovery"

\* However much is dropped, something new arrives in the end.
AvoidsCollapseProp == \A n \in Packet : written >= n ~> acked >= n

----------------------------------------------------------------------------
\* Expected to fail: in recovery, a second packet is found to be lost.
DebugTwoLosses == ~(phase = "recovery" /\ acked > 0 /\ data = <<acked + 1>>)

============================================================================
