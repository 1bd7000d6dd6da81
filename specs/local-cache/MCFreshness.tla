---------------------------- MODULE MCFreshness ----------------------------
(***************************************************************************)
(* Constants for model checking, the bugs that the Broken configurations   *)
(* plant in LocalCache, and the state that the Debug configuration shows.  *)
(***************************************************************************)
EXTENDS Freshness

NoJitter == [k \in Key |-> 0]
DistinctJitter == [k \in Key |-> k - 1]

\* With distinct jitter, values that are loaded at once expire apart.
ExpireApartInv ==
    now = 0 => \A e, f \in Servable :
        e.value > 0 /\ f.value > 0 /\ e.expires = f.expires => e = f

\* Reachable: without an invalidation, an overwritten value is served.
DebugStale == \A e \in Servable : e.value = db[e.key]

\* An invalidation or a write leaves the load in flight alone.
StillCurrent(keys) == loads

\* An invalidation leaves the batch in flight alone.
Unspoiled(k) == batch

\* A failure is cached like a value.
FullLifetime(k, v) == Ttl

\* The lifetime counts from the arrival of the row.
SinceArrival(l) == now

\* A load in flight counts as an entry, and a full cache has evicted it.
UnlessEvicted(k) ==
    {l \in Current(k) : Cardinality({m \in loads : m.id > l.id}) < Capacity}

\* A batch counts as durable when it is sent.
AlwaysDurable(b) == TRUE

\* A hit does not count as a use.
FirstInFirstOut(e) == cache

=============================================================================
