---------------------------- MODULE MCDeadlines ----------------------------
(***************************************************************************)
(* The faulty definitions that MCDeadlinesBroken*.cfg substitute.          *)
(***************************************************************************)
EXTENDS Deadlines

\* The last front ignores its caller's deadline.
FixedTimeout(i, left) == IF i = Last THEN AttemptTimeout ELSE left

\* Each service passes on its whole timeout.
NoMargin(timeout) == timeout

=============================================================================
