-------------------------- MODULE MCFailingHosts ---------------------------
(***************************************************************************)
(* The waves, and the faulty definitions that the                          *)
(* MCFailingHostsBroken*.cfg substitute.                                   *)
(***************************************************************************)
EXTENDS FailingHosts

CONSTANTS h1, h2

OneByOne == <<{h1}, {h2}>>

\* Only hosts with an open order count against Spare.
OnlyBusy(h) == Busy(h)

\* The gate reads only the error rate.
Always == TRUE

============================================================================
