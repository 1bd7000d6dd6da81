------------------------- MODULE MCGatewaySessions -------------------------
(***************************************************************************)
(* Bounds for model checking GatewaySessions, and the bugs that the Broken *)
(* configurations plant.                                                   *)
(***************************************************************************)
EXTENDS GatewaySessions

AllSent(grants) == {grants}

\* A longer time passes in several steps.
PowersOfTwo == {2^n : n \in 0..20}

\* One view is enough to show what a late view can do.
OneView == Cardinality(views) <= 1

NoCrash(g) == FALSE /\ UNCHANGED vars

\* Fails: a signed token outlives its revocation.
DebugRevokedAtOnce == \A g \in Gateway : \A t \in Tokens(g) : IsOpen(t)

\* Reachable: a gateway accepts tokens of two keys.
DebugTwoKeys == \A g \in Gateway : \A t, u \in Tokens(g) : t.key = u.key

-----------------------------------------------------------------------------
\* The header of the token chooses the algorithm.
HeaderChooses(signature) == signature \in {"genuine", "HS256"}

NeverReused(s, t) == FALSE

\* A gateway starts with the keys and an empty revocation list.
FailOpen == Aged([CurrentView EXCEPT !.revoked = {}], 0)

\* A gateway uses its view however old it is.
HasView(g) == view[g] # None

\* An entry is dropped one tick early.
DropsEarly(entry) == Time < entry.at + Ttl - 1

=============================================================================
