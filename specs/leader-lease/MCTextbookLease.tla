--------------------------- MODULE MCTextbookLease --------------------------
(***************************************************************************)
(* The bound for model checking TextbookLease, and the bugs that the       *)
(* Broken configurations put in place of an action.                        *)
(***************************************************************************)
EXTENDS TextbookLease

CONSTANT MaxToken

Bounded == issued <= MaxToken

-----------------------------------------------------------------------------
\* The storage takes every write.
AcceptWithoutFence(m) ==
  /\ m \in Sent("Write")
  /\ fence' = m.token
  /\ data' = m.value
  /\ Reply(m, "Accepted")
  /\ UNCHANGED <<holder, issued, token, leads>>

\* The lock lasts for ever.
NeverExpire == FALSE /\ UNCHANGED vars

=============================================================================
