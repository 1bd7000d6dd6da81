------------------------- MODULE MCDatagramTransport -------------------------
(***************************************************************************)
(* Bounds for model checking DatagramTransport, and the bugs that the      *)
(* Broken configurations plant.                                            *)
(***************************************************************************)
EXTENDS TransportProperties

AnyLength == 1..7
AnyExtra ==
    {Ping, [type |-> "PathChallenge"], [type |-> "PathResponse"],
     [type |-> "Ack", numbers |-> {1000000}]}

\* The receiver acknowledges packets that it has not received.
Optimistic == {[type |-> "Ack", numbers |-> {1, 2}]}
OneForgery ==
    /\ \A n \in Node : sender[n].next <= 2
    /\ \A p \in packets : p.frame.type = "Ack" <=> p.source = "server"

\* An acknowledgement is sent in the step that receives, as in the code.
PromptAcks == \A n \in Node : receiver[n].ackDue => ~receiver'[n].ackDue

\* Reachable: stream 2 is read while an earlier packet is missing.
DebugOvertakingStream ==
    receiver["server"].read[2] > 0 => 1 \in receiver["server"].arrived

-----------------------------------------------------------------------------
\* A retransmission has the number of the packet that it replaces.
SameNumber(snd, old) == [snd EXCEPT !.flight = @ \ {old}, !.next = old.number]

\* One reorder buffer for all streams: a missing packet blocks every read.
SharedBuffer(rcv, s) ==
    IF rcv.arrived = 1..Cardinality(rcv.arrived) THEN FirstGap(rcv, s)
    ELSE rcv.read[s]

\* The snapshot that arrives last wins.
ByArrival(rcv, f) == [rcv EXCEPT !.latest = f.sequence]

\* Any acknowledgement is believed.
Believed(snd, f) == TRUE

\* Only the stream's own credit is respected.
StreamCreditOnly(snd, s) ==
    Min({snd.written[s] - snd.sent[s], snd.limit[s] - snd.sent[s], FrameBytes})

=============================================================================
