-------------------------- MODULE MCL4LoadBalancer --------------------------
(***************************************************************************)
(* Bounds for model checking L4LoadBalancer, and the bugs that the Broken  *)
(* configurations plant.  The hashes are those of the code for 7 slots.    *)
(***************************************************************************)
EXTENDS L4Properties

ThreeOrders == <<[offset |-> 6, skip |-> 3], [offset |-> 3, skip |-> 6],
                 [offset |-> 3, skip |-> 1]>>

\* Adding backend 3 moves Alice's slot from 1 to 3, and Bob's from 2 to 1.
Alice == [client |-> "alice", port |-> 1, slot |-> 6, ecmp |-> 27]
Bob == [client |-> "bob", port |-> 1, slot |-> 1, ecmp |-> 33]
OnlyAlice == {Alice}
OnlyBob == {Bob}
Both == {Alice, Bob}

AddThird == {<<3, "active">>}
Graceful == {<<3, "active">>, <<1, "draining">>}
Bounce == {<<1, "removed">>, <<1, "active">>}
AnyChange == Backend \X Status

\* No packet is forwarded while the balancers have different pools, and all
\* copies of a SYN reach one balancer.
NoOutdatedBalancer ==
    /\ tunnelled' # tunnelled => \A k, l \in Balancer : seen[k] = seen[l]
    /\ \A m, n \in routed' :
          m.packet = n.packet /\ m.packet.kind = "Syn" => m = n

\* A change moves at most one slot between backends that stay active.  This
\* holds for these hashes; Maglev keeps the number small only on average.
MinimalDisruptionInv ==
    \A g \in 2..Len(pools) :
        LET old == pools[g - 1]
            new == pools[g]
        IN Cardinality({s \in Slot : /\ old.table[s] # new.table[s]
                                     /\ old.table[s] \in new.active
                                     /\ new.table[s] \in old.active}) <= 1

\* Reachable: a connection is served through the daisy chain.
DebugDaisyChain == \A m \in tunnelled : m.balancer # 0

-----------------------------------------------------------------------------
\* There is no connection table.
NothingKnown(l, f) == {}

\* An entry is used whenever its backend is in the pool.
IsMemberNow(l, b, g) == b # 0 /\ pools[seen[l]].joined[b] # 0

\* A packet in the middle of an unknown flow is assumed to be of the old pool.
FromOldPool(l, p) ==
    IF Known(l, p.flow) # {} THEN CHOOSE e \in Known(l, p.flow) : TRUE
    ELSE IF p.kind = "Syn" \/ seen[l] = 1 THEN Hashed(l, p.flow)
    ELSE [Hashed(l, p.flow) EXCEPT !.backend = Owner(seen[l] - 1, p.flow)]

\* The hash modulo the number of backends.
Modulo(active) == [s \in Slot |-> Nth(active, (s - 1) % Cardinality(active))]

\* SYNs share the table of established flows, and evict from it.
EvictingSyn(l, e) ==
    Store(l, IF Cardinality(tracked[l]) < TrackedMax THEN tracked[l] \cup {e}
             ELSE {e}, <<>>)

=============================================================================
