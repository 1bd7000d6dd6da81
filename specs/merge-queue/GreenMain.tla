----------------------------- MODULE GreenMain -----------------------------
(***************************************************************************)
(* What developers rely on: main grows by one commit at a time, no commit  *)
(* is ever replaced, and the tree of each commit passes the tests.  This   *)
(* is Hoare's "not rocket science rule".                                   *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANT Green(_)   \* whether the tree after these commits passes the tests

VARIABLE main       \* the commits of the main branch

Init == main = <<>>

Advance ==
    /\ Len(main') = Len(main) + 1
    /\ SubSeq(main', 1, Len(main)) = main
    /\ Green(main')

Spec == Init /\ [][Advance]_main

=============================================================================
