---------------------- MODULE MCTextbookWriteAheadLog -----------------------
(***************************************************************************)
(* The bound of the configurations, and the classic bugs. Each             *)
(* configuration MCTextbookWriteAheadLogBroken*.cfg puts one in place of a *)
(* definition.                                                             *)
(***************************************************************************)
EXTENDS TextbookWriteAheadLog, TLC

CONSTANT UpdatesMax   \* of one transaction

Symmetry == Permutations(Tx) \cup Permutations(Page)

Bound ==
  \A t \in Tx :
    Len(SelectSeq(log \o buffer, LAMBDA r : r.type = "update" /\ r.tx = t))
      <= UpdatesMax

\* The commit is acknowledged while its record is still in memory.
AcknowledgeEarly(t) ==
  /\ t \in Committed(log \o buffer)
  /\ acked' = acked \cup {t}
  /\ UNCHANGED <<log, pages, buffer, cache, current>>

\* A page may go to disk at any time.
FlushEarly(p) ==
  /\ pages' = [pages EXCEPT ![p] = cache[p]]
  /\ UNCHANGED <<log, buffer, cache, current, acked>>

\* Recovery leaves out one of its two passes.
Skip(values) == values
=============================================================================
