------------------------- MODULE MCVotingInductive --------------------------
(***************************************************************************)
(* Why voting chooses only one value. An invariant is inductive if it      *)
(* holds at first, and if every step from any state that satisfies it      *)
(* keeps it true. To check that, the search begins in all those states.    *)
(***************************************************************************)
EXTENDS Voting

InductiveInv == OneValuePerBallotInv /\ VotesSafeInv

\* TypeOK allows any values of the variables, whether or not a run reaches them.
InductiveInit == Init \/ (TypeOK /\ InductiveInv)
=============================================================================
