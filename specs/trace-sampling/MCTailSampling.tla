--------------------------- MODULE MCTailSampling ---------------------------
(***************************************************************************)
(* Spans for model checking TailSampling, and for comparing it with the    *)
(* code.                                                                   *)
(***************************************************************************)
EXTENDS TailSampling

\* Span 2 of trace 1 is an error, and so is the only span of trace 2.
ThreeSpans == {[trace |-> 1, id |-> 1, matches |-> FALSE],
               [trace |-> 1, id |-> 2, matches |-> TRUE],
               [trace |-> 2, id |-> 1, matches |-> TRUE]}

AnySpan ==
    [trace : 1..8, id : {1, 2, 4, 5, 6, 7, 11, 22}, matches : BOOLEAN]

=============================================================================
