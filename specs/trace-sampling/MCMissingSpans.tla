--------------------------- MODULE MCMissingSpans ---------------------------
(***************************************************************************)
(* TraceContext, with a store that overlooks some of the missing spans.    *)
(***************************************************************************)
EXTENDS MCTraceContext

\* The store looks only for missing parents, so a lost leaf goes unnoticed.
HasAllParents(S) ==
    S # {} /\ \A x \in S : x.span = 1 \/ \E y \in S : y.span = x.parent

=============================================================================
