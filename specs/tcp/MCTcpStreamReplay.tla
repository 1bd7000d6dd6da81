------------------------- MODULE MCTcpStreamReplay -------------------------
(***************************************************************************)
(* For random histories: all steps of TcpStream, with the fairness that    *)
(* delivery needs.  No fair action may be enabled when the code is at rest.*)
(***************************************************************************)
EXTENDS TcpStreamProperties

ReplaySpec == Spec /\ Fairness

============================================================================
