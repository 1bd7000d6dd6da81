------------------ MODULE MCTextbookTwoPhaseCommitSuccess -------------------
(***************************************************************************)
(* A protocol that always aborts would satisfy ConsistentInv and           *)
(* TerminationProp. Here no participant refuses, and the coordinator       *)
(* neither times out nor crashes.                                          *)
(***************************************************************************)
EXTENDS TextbookTwoPhaseCommit

Proceed ==
    \/ \E rm \in RM : Prepare(rm) \/ CountVote(rm) \/ Commit(rm) \/ Abort(rm)
    \/ DecideCommit

SuccessSpec == Init /\ [][Proceed]_vars /\ WF_vars(Proceed)

CommitsProp == <>[](\A rm \in RM : phase[rm] = "committed")
=============================================================================
