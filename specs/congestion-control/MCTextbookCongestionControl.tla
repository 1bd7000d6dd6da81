--------------------- MODULE MCTextbookCongestionControl --------------------
(***************************************************************************)
(* The bugs that the Broken configurations of TextbookCongestionControl    *)
(* put in place of a definition.                                           *)
(***************************************************************************)
EXTENDS TextbookCongestionControl

\* Slow start never ends.
IncreaseAtEachAck == cwnd' = cwnd + 1 /\ UNCHANGED <<ssthresh, credit>>

\* A loss keeps the window, as TCP did before 1988.
KeepWindow == UNCHANGED window

\* Every loss halves the window.
IsNeverOld(p) == FALSE

\* A packet that has timed out is not sent again.
ForgetLoss(p) ==
  /\ p \in inFlight
  /\ inFlight' = inFlight \ {p}
  /\ old' = old \ {p}
  /\ UNCHANGED <<unsent, window, messages>>
=============================================================================
