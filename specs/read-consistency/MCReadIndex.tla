----------------------------- MODULE MCReadIndex -----------------------------
EXTENDS ReadIndex

\* In the place of a condition that a leader skips.
Always(t) == TRUE
=============================================================================
