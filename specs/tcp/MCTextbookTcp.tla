--------------------------- MODULE MCTextbookTcp ---------------------------
(***************************************************************************)
(* Bounds for TextbookTcp, and the faulty definitions that the             *)
(* MCTextbookTcpBroken*.cfg substitute.                                    *)
(***************************************************************************)
EXTENDS TextbookTcpClosing

CONSTANTS
  MaxBytes,     \* the client writes no more
  MaxNumbers,   \* it uses no more sequence numbers
  MaxAnswers    \* the server takes no more SYNs

\* The bytes are 1, 2, 3 and so on, so that any disorder shows.
Bounded ==
  /\ written = [n \in 1 .. Len(written) |-> n]
  /\ Len(written) <= MaxBytes
  /\ sndNxt <= 100 + MaxNumbers
  /\ isn <= 300 + MaxAnswers

\* For liveness, further SYNs count as lost. Bounded alone would cut off the
\* fair step that receives one, and with it the behaviours that follow.
TakesAnotherSyn == serverPhase = "LISTEN" /\ isn < 300 + MaxAnswers

\* To the two applications, all connections together are one queue of bytes.
Stream == INSTANCE ByteStream WITH End <- 0, read <- delivered

\* A constraint ends a run only after its first step beyond the bounds.
RefinesByteStream == Stream!Init /\ [][Bounded' => Stream!Next]_(Stream!vars)

(***************************************************************************)
(* Faulty definitions.                                                     *)
(***************************************************************************)
Always(x) == TRUE

AwaitsAnyAnswer(m) == serverPhase = "SYN-RECEIVED"

Never == FALSE /\ UNCHANGED vars

\* A two-way handshake: the server believes every SYN.
ReceiveSynTwoWay(m) ==
  /\ m.type = "Syn" /\ serverPhase = "LISTEN"
  /\ serverPhase' = "ESTABLISHED"
  /\ isn' = isn + 1
  /\ rcvNxt' = m.seq + 1
  /\ Transmit(SynAck(isn + 1, m.seq + 1, Room(buffer)))
  /\ UNCHANGED <<client, buffer, delivered>>
=============================================================================
