-------------------------- MODULE MCRaftLeadership --------------------------
(***************************************************************************)
(* Links for RaftLeadership, and its mutants.                              *)
(***************************************************************************)
EXTENDS RaftLeadership

CONSTANTS a, b, c  \* the servers

BothWays(pairs) == pairs \cup {<<pair[2], pair[1]>> : pair \in pairs}

All == {<<s, p>> \in Server \X Server : s # p}

\* a and c receive only from b.
Partial == BothWays({<<a, b>>, <<b, c>>})

\* b receives from a, and a receives nothing.
OneWay == {<<a, b>>} \cup BothWays({<<b, c>>})

(***************************************************************************)
(* Mutants: each replaces the operator it is named after.                  *)
(***************************************************************************)
\* Without PreVote, any server without a leader begins a term, and the others
\* adopt it. As in the paper, they do so even if they have a live leader.
MayStartWithoutPreVote(s) == TRUE

\* A server grants votes although it has a live leader.
AlwaysLeaderless(p) == TRUE

\* A leader does not step down when no quorum answers.
NoStepDown(s) == FALSE /\ UNCHANGED vars
=============================================================================
