--------------------------- MODULE MCTextbookSaga ---------------------------
(***************************************************************************)
(* The plan for model checking TextbookSaga, and the bugs that the Broken  *)
(* configurations put in place of a definition.                            *)
(***************************************************************************)
EXTENDS TextbookSaga

CONSTANTS airline, hotel, bank

Trip == <<airline, hotel, bank>>

-----------------------------------------------------------------------------
\* The saga stops at a refusal, and compensates nothing.
AbortAtOnce ==
  /\ phase = "executing" /\ HasReplied("Refused")
  /\ End("aborted")
  /\ UNCHANGED status

\* A participant executes every copy of a command.
ExecuteAgain(p) ==
  /\ Command("Execute", p) \in messages
  /\ status' = [status EXCEPT ![p] = "done"]
  /\ Send(Reply("Done", p))
  /\ UNCHANGED <<phase, step>>

\* The orchestrator does not look at who has replied.
AnyHasReplied(type) == \E p \in Participant : Reply(type, p) \in messages

=============================================================================
