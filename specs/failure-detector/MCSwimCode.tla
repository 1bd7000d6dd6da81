----------------------------- MODULE MCSwimCode -----------------------------
(***************************************************************************)
(* For the models that are compared with the code: one of two nodes        *)
(* watches the other.                                                      *)
(***************************************************************************)
EXTENDS MCSwim

CONSTANT Watcher

WatcherSuspects(i, j) == i = Watcher /\ Original!Suspect(i, j)

\* The watched node may crash once.
WatchedCrashes(j) == j # Watcher /\ inc[j] = 1 /\ Original!Crash(j)

WatchedLeaves(j) == j # Watcher /\ Original!Leave(j)

=============================================================================
