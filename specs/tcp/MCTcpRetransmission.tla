------------------------ MODULE MCTcpRetransmission ------------------------
(***************************************************************************)
(* The faulty definitions that MCTcpRetransmissionBroken*.cfg substitute.  *)
(***************************************************************************)
EXTENDS TcpRetransmission

InitialRto == MinRto

NeverShowsLoss(bytes) == FALSE

KeepTiming == UNCHANGED timed

============================================================================
