----------------------------- MODULE MCCalmCart -----------------------------
(***************************************************************************)
(* The bugs that MCCalmCartBroken*.cfg put in the place of a definition.   *)
(***************************************************************************)
EXTENDS CalmCart

\* The checkout does not wait for a seal.
AtOnce(k, P) == TRUE

\* The manifest is whatever the replica has when the seal arrives.
HasSeal(k, P) == \E p \in P : log[k][p].type = "seal"

\* A removal deletes the additions that have arrived, and leaves no trace.
Subtract(k, P, p) ==
  IF log[k][p].type # "remove" THEN P \cup {p}
  ELSE {q \in P : log[k][q].type = "seal" \/ log[k][q].item # log[k][p].item}

\* The owner goes on after a seal, and seals again with another manifest.
StillOpen(k) == Len(log[k]) <= MaxUpdate

\* The query that claims to be monotonic subtracts the removals.
WithNegation(k, P) == Contents(log[k], P)

=============================================================================
