----------------------------- MODULE MCReadIndex -----------------------------
EXTENDS ReadIndex, TLC

Symmetric == Permutations(Replica)

\* In the place of a condition that a leader skips.
Always(r, k) == TRUE
=============================================================================
