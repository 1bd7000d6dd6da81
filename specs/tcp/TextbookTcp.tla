---------------------------- MODULE TextbookTcp ----------------------------
(***************************************************************************)
(* The core of TCP (RFC 9293): the three-way handshake, sequence numbers,  *)
(* acknowledgements (ACKs), retransmission and flow control.               *)
(* impl/tcp/textbook.ts has a function for each action.                    *)
(*                                                                         *)
(* A client connects to a server, and sends bytes. The server's            *)
(* application must read exactly what the client's wrote. A segment that   *)
(* was sent stays in `messages', so it may arrive late, twice or never,    *)
(* even during a later connection.                                         *)
(*                                                                         *)
(* Left out: data from the server; numbers that wrap around; crashes;      *)
(* congestion control. Closing, with its phase "FIN-WAIT", is in           *)
(* TextbookTcpClosing.tla, which you can skip.                             *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Client, Server, Byte, BufferSize

\* The client's SYN and each of its bytes take one sequence number.
VARIABLES
  \* The client:
  clientPhase,  \* "CLOSED", "SYN-SENT", "ESTABLISHED" or "FIN-WAIT"
  written,      \* all that its application has ever written
  queue,        \* the send buffer: the written bytes that have no ACK yet
  sndUna,       \* "send unacknowledged": the number of the queue's first byte
  sndNxt,       \* "send next": the next unused number; it never goes back
  sndLimit,     \* the first number for which the server may have no room
  peerIsn,      \* the initial sequence number (ISN) that the server chose
  \* The server:
  serverPhase,  \* "LISTEN", "SYN-RECEIVED" or "ESTABLISHED"
  isn,          \* the ISN of its latest connection
  rcvNxt,       \* "receive next": the sequence number that it expects
  buffer,       \* the receive buffer: bytes that wait for its application
  delivered,    \* all that its application has ever read
  \* The network:
  messages      \* all segments ever sent

client == <<clientPhase, written, queue, sndUna, sndNxt, sndLimit, peerIsn>>
server == <<serverPhase, isn, rcvNxt, buffer, delivered>>
vars == <<client, server, messages>>

TypeOK ==
  /\ clientPhase \in {"CLOSED", "SYN-SENT", "ESTABLISHED", "FIN-WAIT"}
  /\ serverPhase \in {"LISTEN", "SYN-RECEIVED", "ESTABLISHED"}
  /\ {written, queue, buffer, delivered} \subseteq Seq(Byte)
  /\ {sndUna, sndNxt, sndLimit, peerIsn, isn, rcvNxt} \subseteq Nat

\* The hosts count from 100 and from 300 only to make runs easier to read.
Init ==
  /\ clientPhase = "CLOSED" /\ written = << >> /\ queue = << >>
  /\ sndUna = 0 /\ sndNxt = 100 /\ sndLimit = 0 /\ peerIsn = 0
  /\ serverPhase = "LISTEN" /\ buffer = << >> /\ delivered = << >>
  /\ isn = 300 /\ rcvNxt = 0
  /\ messages = {}

Max(a, b) == IF a > b THEN a ELSE b
Transmit(m) == messages' = messages \cup {m}

\* The client's segments. `seq' numbers a segment, and `ack' is the next number
\* that its sender expects. A Control is a "Syn" or a "Probe". An Answer to a
\* SYN-ACK is a "HandshakeAck" or a "Reset".
Control(type, seq) ==
  [type |-> type, source |-> Client, dest |-> Server, seq |-> seq]
Data(seq, byte) ==
  [type |-> "Data", source |-> Client, dest |-> Server,
   seq |-> seq, byte |-> byte]
Answer(type, synAck) ==
  [type |-> type, source |-> Client, dest |-> Server, ack |-> synAck.seq + 1]

\* The server's segments advertise its window: the room left in its buffer.
Room(bytes) == BufferSize - Len(bytes)
SynAck(seq, ack, window) ==
  [type |-> "SynAck", source |-> Server, dest |-> Client,
   seq |-> seq, ack |-> ack, window |-> window]
Ack(ack, window) ==
  [type |-> "Ack", source |-> Server, dest |-> Client,
   ack |-> ack, window |-> window]

(***************************************************************************)
(* The three-way handshake (section 3.5)                                   *)
(***************************************************************************)
\* First segment: the client's ISN, which no earlier connection has used.
Connect ==
  /\ clientPhase = "CLOSED"
  /\ clientPhase' = "SYN-SENT"
  /\ sndNxt' = sndNxt + 1
  /\ Transmit(Control("Syn", sndNxt))
  /\ UNCHANGED <<written, queue, sndUna, sndLimit, peerIsn, server>>

IsListening == serverPhase = "LISTEN"

\* Second segment. The server cannot tell a new SYN from an old duplicate. So it
\* takes no data yet, and picks a fresh ISN that the client must acknowledge.
ReceiveSyn(m) ==
  /\ m.type = "Syn" /\ IsListening
  /\ serverPhase' = "SYN-RECEIVED"
  /\ isn' = isn + 1
  /\ rcvNxt' = m.seq + 1
  /\ Transmit(SynAck(isn + 1, m.seq + 1, Room(buffer)))
  /\ UNCHANGED <<client, buffer, delivered>>

ConfirmsClientIsn(m) == clientPhase = "SYN-SENT" /\ m.ack = sndNxt

\* Third segment. The client's new ISN has come back, so the answer is fresh.
ReceiveSynAck(m) ==
  /\ m.type = "SynAck" /\ ConfirmsClientIsn(m)
  /\ clientPhase' = "ESTABLISHED"
  /\ sndUna' = sndNxt
  /\ sndLimit' = m.ack + m.window
  /\ peerIsn' = m.seq
  /\ Transmit(Answer("HandshakeAck", m))
  /\ UNCHANGED <<written, queue, sndNxt, server>>

\* If the server repeats its SYN-ACK, the third segment may have been lost. Any
\* other SYN-ACK answers an old SYN, and gets a reset. If either is only a late
\* copy, the server has moved on and will ignore the answer.
ReceiveOtherSynAck(m) ==
  /\ m.type = "SynAck" /\ ~ConfirmsClientIsn(m)
  /\ Transmit(Answer(IF m.seq = peerIsn THEN "HandshakeAck" ELSE "Reset", m))
  /\ UNCHANGED <<client, server>>

ConfirmsServerIsn(m) == serverPhase = "SYN-RECEIVED" /\ m.ack = isn + 1

\* The server's new ISN has come back, with the client's verdict on the SYN.
EndHandshake(m) ==
  /\ m.type \in {"HandshakeAck", "Reset"} /\ ConfirmsServerIsn(m)
  /\ serverPhase' = IF m.type = "Reset" THEN "LISTEN" ELSE "ESTABLISHED"
  /\ UNCHANGED <<client, isn, rcvNxt, buffer, delivered, messages>>

(***************************************************************************)
(* Sending and receiving (sections 3.4 and 3.8)                            *)
(***************************************************************************)
Write(byte) ==
  /\ clientPhase = "ESTABLISHED"
  /\ written' = Append(written, byte)
  /\ queue' = Append(queue, byte)
  /\ UNCHANGED <<clientPhase, sndUna, sndNxt, sndLimit, peerIsn, server,
                 messages>>

\* Flow control: the client sends only bytes for which the server has room.
IsInWindow(seq) == seq < sndLimit

\* Several bytes may be in flight. Each stays in the queue until it has an ACK.
SendData ==
  /\ clientPhase = "ESTABLISHED"
  /\ sndNxt < sndUna + Len(queue)
  /\ IsInWindow(sndNxt)
  /\ sndNxt' = sndNxt + 1
  /\ Transmit(Data(sndNxt, queue[sndNxt - sndUna + 1]))
  /\ UNCHANGED <<clientPhase, written, queue, sndUna, sndLimit, peerIsn,
                 server>>

\* A lower number is a duplicate, and a higher one has overtaken another byte.
IsExpected(m) == m.seq = rcvNxt

\* The server takes only the byte that it expects, and trusts that it fits. It
\* answers any other byte too, because its last ACK may have been lost.
ReceiveData(m) ==
  /\ m.type = "Data" /\ serverPhase = "ESTABLISHED"
  /\ IF IsExpected(m)
     THEN buffer' = Append(buffer, m.byte) /\ rcvNxt' = rcvNxt + 1
     ELSE UNCHANGED <<buffer, rcvNxt>>
  /\ Transmit(Ack(rcvNxt', Room(buffer')))
  /\ UNCHANGED <<client, serverPhase, isn, delivered>>

\* An ACK is cumulative: it covers all numbers below m.ack. A late one says
\* nothing new, so neither end of the window ever moves back.
ReceiveAck(m) ==
  /\ m.type = "Ack" /\ clientPhase = "ESTABLISHED"
  /\ m.ack >= sndUna
  /\ queue' = SubSeq(queue, m.ack - sndUna + 1, Len(queue))
  /\ sndUna' = m.ack
  /\ sndLimit' = Max(sndLimit, m.ack + m.window)
  /\ UNCHANGED <<clientPhase, written, sndNxt, peerIsn, server, messages>>

\* The application empties the buffer, and the server announces the room.
Read ==
  /\ buffer # << >>
  /\ delivered' = delivered \o buffer
  /\ buffer' = << >>
  /\ IF serverPhase = "ESTABLISHED" THEN Transmit(Ack(rcvNxt, BufferSize))
                                    ELSE UNCHANGED messages
  /\ UNCHANGED <<client, serverPhase, isn, rcvNxt>>

(***************************************************************************)
(* Timers (section 3.8). They matter only if segments get lost: see Lose.  *)
(***************************************************************************)
\* The client repeats the oldest segment that has no ACK.
Retransmit ==
  /\ \/ clientPhase = "SYN-SENT" /\ Transmit(Control("Syn", sndNxt - 1))
     \/ clientPhase = "FIN-WAIT" /\ Transmit(Control("Fin", sndNxt - 1))
     \/ /\ clientPhase = "ESTABLISHED" /\ sndUna < sndNxt
        /\ Transmit(Data(sndUna, Head(queue)))
  /\ UNCHANGED <<client, server>>

RetransmitSynAck ==
  /\ serverPhase = "SYN-RECEIVED"
  /\ Transmit(SynAck(isn, rcvNxt, Room(buffer)))
  /\ UNCHANGED <<client, server>>

\* No timer repeats an ACK. If the one from Read is lost, the client waits for
\* room and the server for data. So a client with a closed window keeps asking.
Probe ==
  /\ clientPhase = "ESTABLISHED" /\ queue # << >> /\ sndUna >= sndLimit
  /\ Transmit(Control("Probe", sndNxt))
  /\ UNCHANGED <<client, server>>

ReceiveProbe(m) ==
  /\ m.type = "Probe" /\ serverPhase = "ESTABLISHED"
  /\ Transmit(Ack(rcvNxt, Room(buffer)))
  /\ UNCHANGED <<client, server>>

\* All that happens without a further call of the client's application.
Work ==
  \/ SendData \/ Read \/ Retransmit \/ RetransmitSynAck \/ Probe
  \/ \E m \in messages :
       \/ ReceiveSyn(m) \/ ReceiveSynAck(m) \/ ReceiveOtherSynAck(m)
       \/ EndHandshake(m) \/ ReceiveData(m) \/ ReceiveAck(m) \/ ReceiveProbe(m)

Next == Connect \/ (\E byte \in Byte : Write(byte)) \/ Work

Spec == Init /\ [][Next]_vars

(***************************************************************************)
(* What TCP guarantees                                                     *)
(***************************************************************************)
Received == delivered \o buffer

\* The server has received the first bytes that were written, each once and in
\* order.
InOrderInv ==
  /\ Len(Received) <= Len(written)
  /\ Received = SubSeq(written, 1, Len(Received))

\* The client forgets only bytes that have arrived.
AckedIsReceivedInv == Len(written) - Len(queue) <= Len(Received)

\* The receive buffer never overflows.
NoOverflowInv == Len(buffer) <= BufferSize

\* The server has a connection only with a client that has one too.
NoPhantomConnectionInv ==
  serverPhase = "ESTABLISHED" => clientPhase \in {"ESTABLISHED", "FIN-WAIT"}

\* The server does not end a connection that the client still uses.
NoHangUpInv == clientPhase = "ESTABLISHED" => serverPhase # "LISTEN"

\* Progress is checked on LossySpec, whose network really loses segments. WF
\* says that an action which stays enabled is eventually taken. Read is named
\* again, or endless answers to old SYNs would count as enough work.
Lose == messages' = {} /\ UNCHANGED <<client, server>>
LossySpec == Init /\ [][Next \/ Lose]_vars /\ WF_vars(Work) /\ WF_vars(Read)

\* <>[] reads "from some time on". If from some time on there is no loss and no
\* new call, then from some time on all that was written has been read.
DeliveredProp == <>[][Work]_vars => <>[](delivered = written)
=============================================================================
