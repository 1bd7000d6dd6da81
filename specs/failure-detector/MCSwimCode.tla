----------------------------- MODULE MCSwimCode -----------------------------
(***************************************************************************)
(* For the models that are compared with the code: one of two nodes        *)
(* watches the other.                                                      *)
(***************************************************************************)
EXTENDS MCSwim

CONSTANT Watcher

WatcherSuspects(i, j) ==
    /\ i = Watcher
    /\ i # j
    /\ view[i][j].status = "alive"
    /\ Declare(i, j, "suspect", view[i][j].inc)
    /\ UNCHANGED inc

\* The watched node may crash once.
WatchedCrashes(j) ==
    /\ j # Watcher
    /\ IsUp(j)
    /\ inc[j] = 1
    /\ view' = [view EXCEPT ![j] = [i \in Node |-> Unknown]]
    /\ UNCHANGED <<inc, told>>

WatchedLeaves(j) ==
    /\ j # Watcher
    /\ IsMember(j)
    /\ Declare(j, j, "left", inc[j])
    /\ UNCHANGED inc

=============================================================================
