----------------------------- MODULE TcpStates -----------------------------
(***************************************************************************)
(* The state machine of a TCP endpoint with all eleven states: RFC 9293,   *)
(* figure 5 and section 3.10.  It includes simultaneous open and close.    *)
(*                                                                         *)
(* Sequence numbers are reduced to what they mean to the receiver, so the  *)
(* peer and the network are not modelled: any segment may arrive.          *)
(* TcpConnection.tla shows why the checks on the numbers are needed.       *)
(***************************************************************************)
CONSTANT Endpoint   \* a host, with a peer and a port

VARIABLE tcb        \* tcb[e]: the transmission control block of e

\* The connection does not exist.
Closed == [phase |-> "CLOSED", passive |-> FALSE]

Opening == {"LISTEN", "SYN-SENT", "SYN-RECEIVED"}
Synchronized == {"ESTABLISHED", "FIN-WAIT-1", "FIN-WAIT-2", "CLOSE-WAIT",
                 "CLOSING", "LAST-ACK", "TIME-WAIT"}

Segment ==
    [type : {"Syn", "SynAck", "Ack", "Data", "Fin", "Reset"},
     seq : {"next", "in window", "outside"},    \* compared with RCV.NXT
     ack : {"all", "some", "unsent"},           \* compared with SND.NXT
     completes : BOOLEAN]   \* with it, the peer's FIN and all before is here

TypeOK ==
    tcb \in [Endpoint -> [phase : {"CLOSED"} \cup Opening \cup Synchronized,
                          passive : BOOLEAN]]

Init == tcb = [e \in Endpoint |-> Closed]

Phase(e) == tcb[e].phase

Enter(e, phase) ==
    tcb' = IF phase = "CLOSED" THEN [tcb EXCEPT ![e] = Closed]
                               ELSE [tcb EXCEPT ![e].phase = phase]

----------------------------------------------------------------------------
(***************************************************************************)
(* Calls of the user, and the timer.                                       *)
(***************************************************************************)
Connect(e) == Phase(e) = "CLOSED" /\ Enter(e, "SYN-SENT")

Listen(e) ==
    /\ Phase(e) = "CLOSED"
    /\ tcb' = [tcb EXCEPT ![e] = [phase |-> "LISTEN", passive |-> TRUE]]

Close(e) ==
    \/ Phase(e) = "ESTABLISHED" /\ Enter(e, "FIN-WAIT-1")
    \/ Phase(e) = "CLOSE-WAIT" /\ Enter(e, "LAST-ACK")

\* The user aborts or gives up opening, or the host crashes.
Abort(e) == Phase(e) # "CLOSED" /\ Enter(e, "CLOSED")

EndTimeWait(e) == Phase(e) = "TIME-WAIT" /\ Enter(e, "CLOSED")

----------------------------------------------------------------------------
(***************************************************************************)
(* A segment arrives.                                                      *)
(***************************************************************************)
\* The endpoint's own SYN or FIN is acknowledged.
AfterAck(phase) ==
    CASE phase = "SYN-RECEIVED" -> "ESTABLISHED"
      [] phase = "FIN-WAIT-1" -> "FIN-WAIT-2"
      [] phase = "CLOSING" -> "TIME-WAIT"
      [] phase = "LAST-ACK" -> "CLOSED"
      [] OTHER -> phase

AfterFin(phase) ==
    CASE phase = "ESTABLISHED" -> "CLOSE-WAIT"
      [] phase = "FIN-WAIT-1" -> "CLOSING"
      [] phase = "FIN-WAIT-2" -> "TIME-WAIT"
      [] OTHER -> phase

AfterSynSent(m) ==
    CASE m.type = "Syn" -> "SYN-RECEIVED"
      [] m.type = "SynAck" /\ m.ack = "all" -> "ESTABLISHED"
      [] m.type = "Reset" /\ m.ack = "all" -> "CLOSED"
      [] OTHER -> "SYN-SENT"

\* RFC 5961: only the exact number counts.  RFC 1337: never in TIME-WAIT.
AfterReset(e, m) ==
    IF m.seq # "next" \/ Phase(e) = "TIME-WAIT" THEN Phase(e)
    ELSE IF Phase(e) = "SYN-RECEIVED" /\ tcb[e].passive THEN "LISTEN"
    ELSE "CLOSED"

IsAcceptable(e, m) ==
    /\ m.type # "Syn" /\ m.seq # "outside" /\ m.ack # "unsent"
    /\ Phase(e) = "SYN-RECEIVED" => m.ack = "all"

After(e, m) ==
    IF Phase(e) = "CLOSED" THEN "CLOSED"
    ELSE IF Phase(e) = "LISTEN"
        THEN IF m.type = "Syn" THEN "SYN-RECEIVED" ELSE "LISTEN"
    ELSE IF Phase(e) = "SYN-SENT" THEN AfterSynSent(m)
    ELSE IF m.type = "Reset" THEN AfterReset(e, m)
    ELSE IF ~IsAcceptable(e, m) THEN Phase(e)
    ELSE LET acked == IF m.ack = "all" THEN AfterAck(Phase(e)) ELSE Phase(e)
         IN  IF m.completes THEN AfterFin(acked) ELSE acked

Arrive(e, m) == Enter(e, After(e, m))

Next ==
    \E e \in Endpoint :
        \/ Connect(e) \/ Listen(e) \/ Close(e) \/ Abort(e) \/ EndTimeWait(e)
        \/ \E m \in Segment : Arrive(e, m)

Spec == Init /\ [][Next]_tcb

----------------------------------------------------------------------------
\* A synchronized connection never returns to the handshake.
NoReopeningProp ==
    [][\A e \in Endpoint :
        Phase(e) \in Synchronized => Phase(e)' \notin Opening]_tcb

\* Only an endpoint that closed before it had the peer's FIN enters TIME-WAIT.
ActiveCloserWaitsProp ==
    [][\A e \in Endpoint :
        Phase(e)' = "TIME-WAIT" =>
            Phase(e) \in {"FIN-WAIT-1", "FIN-WAIT-2", "CLOSING", "TIME-WAIT"}
      ]_tcb

============================================================================
