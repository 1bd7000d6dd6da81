---------------------- MODULE MCTextbookTwoPhaseCommit ----------------------
(***************************************************************************)
(* The classic bugs of two-phase commit. Each configuration                *)
(* MCTextbookTwoPhaseCommitBroken*.cfg puts one in place of an action.     *)
(***************************************************************************)
EXTENDS TextbookTwoPhaseCommit

\* The coordinator may stop for ever.
SpecWithoutCoordinator == Spec /\ ParticipantsAreUp

\* What the code owes: it must decide, but it never repeats a lost decision.
SpecOfCode == Spec /\ CoordinatorIsUp

\* The coordinator commits although one vote is missing.
DecideCommitEarly ==
    /\ decision = "none"
    /\ \E absent \in RM : votes \cup {absent} = RM
    /\ decision' = "committed"
    /\ votes' = {}
    /\ messages' = messages \cup ToAll("Commit")
    /\ UNCHANGED phase

\* A participant that has voted yes aborts after a timeout.
RefuseInDoubt(rm) ==
    /\ phase[rm] \in {"working", "prepared"}
    /\ phase' = [phase EXCEPT ![rm] = "aborted"]
    /\ UNCHANGED <<decision, votes, messages>>

\* The decision was not on disk.
RestartUndecided ==
    /\ votes' = {}
    /\ decision' = "none"
    /\ UNCHANGED <<phase, messages>>

============================================================================
