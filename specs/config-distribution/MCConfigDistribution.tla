------------------------ MODULE MCConfigDistribution ------------------------
(***************************************************************************)
(* Bounds for model checking ConfigDistribution, and the bugs that the     *)
(* Broken configurations plant.                                            *)
(***************************************************************************)
EXTENDS ConfigDistribution

CONSTANTS k1, k2

Of(first, second) == [k \in Key |-> IF k = k1 THEN first ELSE second]
Scripted(script) == IF Latest < Len(script) THEN {script[Latest + 1]} ELSE {}

\* With Limit = 1, the second version is too large.
GoodBadGood == Scripted(<<Of("a", None), Of("a", "a"), Of(None, "a")>>)
GoodGood == Scripted(<<Of("a", None), Of(None, "a")>>)

\* Reachable: a proxy has rejected a version, and serves an earlier one.
DebugRejected ==
    \A p \in Proxy : applied[p] # Nothing => applied[p] = seen[p]

\* Reachable: two proxies serve different versions.
DebugDisagree ==
    Cardinality({applied[p] : p \in Proxy} \ {Nothing}) <= 1

-----------------------------------------------------------------------------
\* A restarted proxy has nothing until it has fetched a snapshot.
NothingRecovered(n) == Nothing

\* A configuration is loaded first, and checked later.
AcceptsAll(c) == TRUE

\* The checksum is not verified.
AnyChecksum(snapshot) == TRUE

\* Any other version counts as an update.
IsOther(p, v) == v # seen[p].version

\* Snapshots are not padded.
Unpadded(c) == Entries(c)

\* A proxy that has a version relies on deltas alone.
FirstOnly(p, v) == seen[p].version = 0

=============================================================================
