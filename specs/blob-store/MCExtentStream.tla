--------------------------- MODULE MCExtentStream ---------------------------
(***************************************************************************)
(* Symmetry, and the bugs that MCExtentStreamBroken*.cfg put in the place  *)
(* of a definition.                                                        *)
(***************************************************************************)
EXTENDS ExtentStream, TLC

Symmetric == Permutations(Node)

\* For comparisons with the code, in which a block that has rotted on disk may
\* still be in memory or in a message.
WasSent(i) == i <= sent

NotCollected == ~collected

\* For a scope without a seal.
Never(n) == FALSE

\* Expected to fail: a block that was never acknowledged can be sealed in.
DebugOnlyAcked == \A n \in replicas : IsSealed => confirmed[n] >= sealedAt

-----------------------------------------------------------------------------
AnyOne(S) == S # {}

Majority(S) == 2 * Cardinality(S) > Copies

Longest(Q) == 0 - Min({0 - length[n] : n \in Q})

KeepTail(n) == length[n]

IgnoreFence(n) == n \in replicas

=============================================================================
