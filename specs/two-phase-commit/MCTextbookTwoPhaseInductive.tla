-------------------- MODULE MCTextbookTwoPhaseInductive ---------------------
(***************************************************************************)
(* Why two-phase commit is consistent. An invariant is inductive if it     *)
(* holds at first, and if every step from any state that satisfies it      *)
(* keeps it true. To check that, the search begins in all those states.    *)
(***************************************************************************)
EXTENDS TextbookTwoPhaseCommit

HasVotedYes(rm) == Message("Yes", rm, TM) \in messages

InductiveInv ==
    \A rm \in RM :
        \* Rule 1: the coordinator commits only with every participant's yes.
        /\ rm \in votes => HasVotedYes(rm)
        /\ decision = "committed" => HasVotedYes(rm)
        \* Rule 2: it announces only what it has logged.
        /\ Message("Commit", TM, rm) \in messages => decision = "committed"
        /\ Message("Abort", TM, rm) \in messages => decision = "aborted"
        \* Rule 3: a participant that has voted yes follows the decision.
        /\ HasVotedYes(rm) => phase[rm] \in {"prepared", decision}
        /\ phase[rm] = "committed" => decision = "committed"

\* Any values of the variables, whether or not a run can reach them.
AnyState ==
    /\ phase \in [RM -> {"working", "prepared", "committed", "aborted"}]
    /\ decision \in {"none", "committed", "aborted"}
    /\ votes \in SUBSET RM
    /\ messages \in SUBSET ({Message("Yes", rm, TM) : rm \in RM}
                              \cup ToAll("Commit") \cup ToAll("Abort"))

InductiveInit == Init \/ (AnyState /\ InductiveInv)

ConsistentInit == AnyState /\ ConsistentInv
=============================================================================
