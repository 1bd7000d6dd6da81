------------------ MODULE MCTwoPhaseCommitRefinesTextbook ------------------
(***************************************************************************)
(* TwoPhaseCommit.tla refines TextbookTwoPhaseCommit.tla, if there are no  *)
(* readers and no cooperative termination. A vote or a decision counts as  *)
(* sent as soon as it is made, and a vote as counted once it is sent.      *)
(***************************************************************************)
EXTENDS MCTwoPhaseCommit

\* Presumed abort: to forget a transaction without a record is to abort it.
Decided ==
    CASE HasWritten(TM, "committed")                   -> "committed"
      [] StablePhase(TM) \in {"working", "collecting"} -> "none"
      [] OTHER                                         -> "aborted"

Promised == {rm \in RM : HasWritten(rm, "prepared")}

Announced ==
    IF Decided = "none" THEN {}
    ELSE [type : {DecisionType(Decided)}, source : {TM}, dest : RM]

Textbook == INSTANCE TextbookTwoPhaseCommit WITH
    phase    <- [rm \in RM |-> StablePhase(rm)],
    decision <- Decided,
    votes    <- {rm \in RM : Decided = "none" /\ Sent("Yes", rm, TM)},
    messages <- [type : {"Yes"}, source : Promised, dest : {TM}] \cup Announced

RefinesTextbook == Textbook!Spec

============================================================================
