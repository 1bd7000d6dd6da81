--------------------------- MODULE MCTextbookRetry --------------------------
(***************************************************************************)
(* The bound for model checking TextbookRetry, and the bugs that the       *)
(* Broken configurations put in place of a definition.                     *)
(***************************************************************************)
EXTENDS TextbookRetry

CONSTANT MaxCalls

Bounded == call <= MaxCalls

-----------------------------------------------------------------------------
\* Retries are free.
RetryWithoutBudget ==
  /\ attempt > 0
  /\ IsSafeToRetry
  /\ attempt < MaxAttempts
  /\ attempt' = attempt + 1
  /\ Send(Request(call, attempt + 1, isIdempotent))
  /\ UNCHANGED <<call, isIdempotent, tokens, executed>>

\* A timeout is taken for a refusal.
AlwaysSafe == TRUE

=============================================================================
