---------------------------- MODULE MCSwimThree ----------------------------
(***************************************************************************)
(* For the comparison with the code on three nodes.  No message of a       *)
(* reaches b, so a probes b through the helper c.  The helper also carries *)
(* the suspicion to b, and the refutation back.                            *)
(***************************************************************************)
EXTENDS MCSwimCode

CONSTANTS a, b, c

Knows(i, j) == view[i][j] # Unknown

\* Whether any message can bring this update about j to i.
HasRoute(i, j, update) ==
    CASE i = a -> update.inc > 1 => view[c][j].inc > 1
      [] i = b -> j = c /\ Knows(c, b)
      [] i = c -> Knows(a, c) /\ Knows(a, j) /\ (j = b => Knows(c, a))

HearOverRoutes(i, j, update) ==
    HasRoute(i, j, update) /\ Original!Hear(i, j, update)

\* Only the watcher counts protocol periods.
WatcherConfirms(i, j) == i = Watcher /\ Original!Confirm(i, j)

\* b can learn of a suspicion only from the helper.
RefuteAfterHelper(j) ==
    /\ j = b
    /\ view[c][b].status \in {"suspect", "dead"}
    /\ view[c][b].inc = inc[b]
    /\ Original!Refute(b)

\* The search ends where the helper is suspected, or b for a second time.
OneSuspicion == \A claim \in told : claim.node = b /\ claim.inc = 1

=============================================================================
