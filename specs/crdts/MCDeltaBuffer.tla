--------------------------- MODULE MCDeltaBuffer ---------------------------
(***************************************************************************)
(* For the models in MCDeltaBuffer*.cfg: bounds, and the bug that          *)
(* MCDeltaBufferBrokenGap.cfg puts in place of a definition.               *)
(***************************************************************************)
EXTENDS DeltaBuffer

CONSTANTS a, b,
          NetMax        \* how many different messages are sent

FewMessages(m) == Cardinality(net \cup {m}) <= NetMax
Ranks == [r \in Replica |-> IF r = a THEN 1 ELSE 2]
Labels == [labels |-> "OrSet"]

\* Fewer states: only a updates.
OnlyA(r) == r = a /\ NextTag(r)[3] <= UpdatesMax

\* The buffered deltas are sent, even if earlier ones were evicted.
AlwaysDelta(r, p) == TRUE

============================================================================
