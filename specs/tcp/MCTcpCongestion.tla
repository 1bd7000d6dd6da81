-------------------------- MODULE MCTcpCongestion --------------------------
(***************************************************************************)
(* The faulty definitions that MCTcpCongestionBroken*.cfg substitute.      *)
(***************************************************************************)
EXTENDS TcpCongestion

\* Every ACK counts as a segment.
AnyAck(bytes) == TRUE

\* Duplicate ACKs after a timeout count as a new loss.
LossAfterTimeout == phase # "recovery" /\ dups + 1 = Threshold

============================================================================
