--------------------- MODULE MCCongestionControlReplay ---------------------
(***************************************************************************)
(* For random histories.  FairSpec leaves out faults and early timeouts,   *)
(* so it rejects real runs.  This has every step, and the same fairness.   *)
(***************************************************************************)
EXTENDS CongestionControlProperties

ReplaySpec == Spec /\ Fairness

============================================================================
