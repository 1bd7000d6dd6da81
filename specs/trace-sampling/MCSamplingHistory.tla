------------------------- MODULE MCSamplingHistory -------------------------
(***************************************************************************)
(* Spans for model checking SamplingHistory, and the bugs that the Broken  *)
(* configurations plant.                                                   *)
(***************************************************************************)
EXTENDS SamplingHistory

\* Span 2 of trace 1 is an error.  Trace 2 is unremarkable.
SpansOf(pairs) ==
    {[trace |-> p[1], id |-> p[2], matches |-> p = <<1, 2>>] : p \in pairs}
FourSpans == SpansOf({1, 2} \X {1, 2})
FiveSpans == FourSpans \cup SpansOf({<<1, 3>>})

ByTrace(c, s) == c = IF s.trace = 1 THEN "c1" ELSE "c2"

\* Violated: a trace that was forgotten may be kept in part.
DebugNeverPartial == kept \cap dropped = {}

\* Reachable: a trace is dropped, and then its error arrives.
DebugLateError == [trace |-> 1, keep |-> FALSE] \notin cache["c1"]

-----------------------------------------------------------------------------
\* The policy is evaluated again for a late span.
Reevaluated(k, s) == s.matches

\* A full buffer drops its oldest trace, and remembers nothing.
Discarded(k) == {Unbuffered(k, Head(k.buffer).trace)}

=============================================================================
