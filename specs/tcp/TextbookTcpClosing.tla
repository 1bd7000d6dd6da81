------------------------- MODULE TextbookTcpClosing -------------------------
(***************************************************************************)
(* Closing a connection of TextbookTcp (RFC 9293, section 3.6). The client *)
(* can then connect again while old segments are still in the network,     *)
(* which is what the handshake must withstand. So the configurations check *)
(* this module. impl/tcp/textbook-closing.ts has its functions.            *)
(*                                                                         *)
(* Only the client sends data, so one FIN closes a connection. The FIN     *)
(* takes one sequence number. Both buffers outlive a connection. Left out: *)
(* TIME-WAIT, and closing with unsent data.                                *)
(***************************************************************************)
EXTENDS TextbookTcp

\* The queue must be empty, so the next connection begins without old bytes.
Close ==
  /\ clientPhase = "ESTABLISHED" /\ queue = << >>
  /\ clientPhase' = "FIN-WAIT"
  /\ sndNxt' = sndNxt + 1
  /\ Transmit(Control("Fin", sndNxt))
  /\ UNCHANGED <<written, queue, sndUna, sndLimit, peerIsn, server>>

\* A listening server acknowledges any FIN, in case its first ACK was lost.
ReceiveFin(m) ==
  /\ m.type = "Fin"
  /\ serverPhase = "LISTEN" \/ (serverPhase = "ESTABLISHED" /\ IsExpected(m))
  /\ serverPhase' = "LISTEN"
  /\ Transmit(Ack(m.seq + 1, Room(buffer)))
  /\ UNCHANGED <<client, isn, rcvNxt, buffer, delivered>>

\* Older ACKs are still in the network, but only the FIN's has this number.
ReceiveFinAck(m) ==
  /\ m.type = "Ack" /\ clientPhase = "FIN-WAIT"
  /\ m.ack = sndNxt
  /\ clientPhase' = "CLOSED"
  /\ UNCHANGED <<written, queue, sndUna, sndNxt, sndLimit, peerIsn, server,
                 messages>>

ClosingNext ==
  \/ Next
  \/ Close
  \/ \E m \in messages : ReceiveFin(m) \/ ReceiveFinAck(m)

ClosingSpec == Init /\ [][ClosingNext]_vars

\* SF says that an action which is enabled again and again is eventually taken.
\* A FIN needs that, because old SYNs can keep taking the server out of LISTEN.
LossyClosingSpec ==
  /\ Init /\ [][ClosingNext \/ Lose]_vars
  /\ WF_vars(Work) /\ WF_vars(Retransmit)
  /\ SF_vars(\E m \in messages : ReceiveFin(m))
  /\ WF_vars(\E m \in messages : ReceiveFinAck(m))

\* If from some time on there is no loss, the client does not stay in FIN-WAIT.
ClosesProp == <>[][~Lose]_vars => []<>(clientPhase # "FIN-WAIT")
=============================================================================
