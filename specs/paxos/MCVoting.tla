------------------------------ MODULE MCVoting ------------------------------
(***************************************************************************)
(* For the models in MCVoting*.cfg: symmetry, and a bug.                   *)
(***************************************************************************)
EXTENDS Voting, TLC

Symmetric == Permutations(Acceptor) \cup Permutations(Value)

\* A learner that counts votes for a value, whichever ballots they are from.
VotersInAnyBallot(value, b) ==
    {a \in Acceptor : \E vote \in votes[a] : vote.value = value}

============================================================================
