---------------------------- MODULE MCTcpStream ----------------------------
(***************************************************************************)
(* The faulty definitions that MCTcpStreamBroken*.cfg substitute.          *)
(***************************************************************************)
EXTENDS TcpStreamProperties

\* Disables an action.
Never == FALSE /\ UNCHANGED vars

\* The sender takes the window from the last ACK, even a stale one.
LearnAnyWindow(ack) ==
    /\ ack \in acks
    /\ acked' = Max(acked, ack.acked)
    /\ edge' = ack.edge
    /\ UNCHANGED <<written, sent, data, receiver, left>>

\* The receiver acknowledges the highest item that it has seen.
AcknowledgeHighest ==
    /\ LET highest == CHOOSE n \in ahead \cup {Received} :
                          \A m \in ahead : m <= n
       IN  acks' = acks \cup {[acked |-> highest, edge |-> Room]}
    /\ UNCHANGED <<written, sender, buffer, ahead, read, left>>

\* The reader is told of an abort as if the writer had closed.
ReadAbortAsEnd ==
    /\ LET isCut == "sender" \in left /\ read = <<>> /\ buffer = <<>>
       IN  read' = read \o (IF isCut THEN <<End>> ELSE buffer)
    /\ buffer' = <<>>
    /\ UNCHANGED <<written, sender, acks, ahead, left>>
============================================================================
