------------------------- MODULE MCCanaryExperiment -------------------------
(***************************************************************************)
(* The faulty definitions that the MCCanaryExperimentBroken*.cfg           *)
(* substitute.                                                             *)
(***************************************************************************)
EXTENDS CanaryExperiment

\* The canary is compared with a day without errors, not with a baseline.
Flawless == [served |-> MaxPages, failed |-> 0]

\* Any sample is large enough.
Always(h) == TRUE

=============================================================================
