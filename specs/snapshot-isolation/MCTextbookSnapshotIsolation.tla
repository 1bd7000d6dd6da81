-------------------- MODULE MCTextbookSnapshotIsolation ---------------------
(***************************************************************************)
(* The symmetry of the configurations, and the classic bugs. Each          *)
(* configuration MCTextbookSnapshotIsolationBroken*.cfg puts one in place  *)
(* of a definition.                                                        *)
(***************************************************************************)
EXTENDS TextbookSnapshotIsolation, TLC

Symmetry == Permutations(Tx) \cup Permutations(Key)

\* A read returns the latest committed value, as under read committed.
VisibleNow(t, k) == IF k \in writes[t] THEN t ELSE ValueAt(k, clock)

\* Every transaction may commit, so the last committer wins.
Always(t) == TRUE
=============================================================================
