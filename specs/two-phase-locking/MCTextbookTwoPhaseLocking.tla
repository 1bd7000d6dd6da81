--------------------- MODULE MCTextbookTwoPhaseLocking ----------------------
(***************************************************************************)
(* The symmetry of the configurations, and the classic bugs. Each          *)
(* configuration MCTextbookTwoPhaseLockingBroken*.cfg checks one of them.  *)
(***************************************************************************)
EXTENDS TextbookTwoPhaseLocking, TLC

Symmetry == Permutations(Tx) \cup Permutations(Key)

\* A shared lock is released after the read, as under read committed.
ReadAndUnlock(t, k) ==
  /\ IsRunning(t)
  /\ Holds(t, k, "shared")
  /\ reads' = [reads EXCEPT
       ![t] = @ \cup {[key |-> k, value |-> Visible(t, k)]}]
  /\ locks' = [locks EXCEPT ![t][k] = IF @ = "shared" THEN "none" ELSE @]
  /\ UNCHANGED <<data, status, waiting, writes, order>>

\* A writer does not wait for readers.
OnlyWriters(t) ==
  IF waiting[t] = None THEN {}
  ELSE {u \in Tx \ {t} : Holds(u, waiting[t].key, "exclusive")}

\* Nothing has to end a deadlock.
Never(t) == FALSE
=============================================================================
