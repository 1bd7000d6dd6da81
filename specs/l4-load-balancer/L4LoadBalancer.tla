--------------------------- MODULE L4LoadBalancer ---------------------------
(***************************************************************************)
(* A layer 4 load balancer: ECMP over several balancers, connection        *)
(* tracking in front of a Maglev table (Eisenbud et al., NSDI 2016), daisy *)
(* chaining (Olteanu et al., NSDI 2018), and direct server return.         *)
(*                                                                         *)
(* Packets stay in the set of their hop, so they can be lost, duplicated   *)
(* and reordered.  Payloads are not modelled.  Nor are timers and health   *)
(* checks: a route, an entry or a backend may go at any time.  Balancers   *)
(* and backends are numbers, and 0 is none.  A cookie is its backend.      *)
(***************************************************************************)
EXTENDS Maglev, Sequences

CONSTANTS
    Balancer,
    Orders,         \* of each backend, its offset and skip
    FirstActive,    \* the backends of the first pool
    Flow,           \* records: client, port, slot, and ecmp in 0..59
    TrackedMax, HalfOpenMax,    \* the sizes of a balancer's two tables
    DaisyChaining,
    \* What the environment may do:
    Flood,          \* the flows that never complete their handshake
    Kind,           \* the kinds of packets that follow a handshake
    Change,         \* the pairs <<backend, status>> that may be set
    Flapping,       \* the balancers whose route may be withdrawn
    Expiring,       \* whether entries expire
    MaxGeneration, MaxCrash

Backend == DOMAIN Orders
Status == {"active", "draining", "removed"}

VARIABLES
    pools,          \* every generation of the pool
    seen,           \* of each balancer, the generation that it uses
    tracked,        \* of each balancer, the entries of established flows
    halfOpen,       \* and of flows that have sent only a SYN, oldest first
    routes,         \* the balancers that the router uses
    inbound,        \* packets from clients to the router
    routed,         \* from the router to balancers
    tunnelled,      \* from balancers or backends to backends
    answers,        \* from backends to clients
    crashes         \* the number of crashes of balancers

tables == <<tracked, halfOpen>>
packets == <<inbound, routed, tunnelled, answers>>
vars == <<pools, seen, tables, routes, packets, crashes>>

Table(active) == Populate(active, Orders)
Owner(g, f) == pools[g].table[f.slot]
Current == pools[Len(pools)]
Range(s) == {s[i] : i \in DOMAIN s}

TypeOK ==
    /\ routes \subseteq Balancer /\ Current.active # {}
    /\ \A l \in Balancer :
          /\ seen[l] \in DOMAIN pools
          /\ Cardinality(tracked[l]) <= TrackedMax
          /\ Len(halfOpen[l]) <= HalfOpenMax

Init ==
    /\ pools = <<[active |-> FirstActive, table |-> Table(FirstActive),
                  joined |-> [b \in Backend |->
                                IF b \in FirstActive THEN 1 ELSE 0]]>>
    /\ seen = [l \in Balancer |-> 1]
    /\ tracked = [l \in Balancer |-> {}]
    /\ halfOpen = [l \in Balancer |-> <<>>]
    /\ routes = Balancer /\ crashes = 0
    /\ inbound = {} /\ routed = {} /\ tunnelled = {} /\ answers = {}

(***************************************************************************)
(* Clients                                                                 *)
(***************************************************************************)
Packet(kind, f, cookie) == [kind |-> kind, flow |-> f, cookie |-> cookie]
HasSent(f, kind) == \E p \in inbound : p.flow = f /\ p.kind = kind
Got(f, type) == \E a \in answers : a.flow = f /\ a.type = type

Connect(f) ==
    /\ inbound' = inbound \cup {Packet("Syn", f, 0)}
    /\ UNCHANGED <<pools, seen, tables, routes, routed, tunnelled, answers,
                   crashes>>

\* The client keeps to the first SYN-ACK that it receives.
Send(f, kind, b) ==
    /\ f \notin Flood /\ ~HasSent(f, "Fin")
    /\ \E a \in answers : a.type = "SynAck" /\ a.flow = f /\ a.source = b
    /\ \A p \in inbound : p.flow = f => p.cookie \in {0, b}
    /\ kind = "TooBig" => HasSent(f, "Data")
    /\ kind = "Fin" => Got(f, "Reply")
    /\ inbound' = inbound \cup {Packet(kind, f, b)}
    /\ UNCHANGED <<pools, seen, tables, routes, routed, tunnelled, answers,
                   crashes>>

(***************************************************************************)
(* The router                                                              *)
(***************************************************************************)
Route(p) ==
    /\ routes # {}
    /\ LET l == Nth(routes, (p.flow.ecmp * Cardinality(routes)) \div 60)
       IN routed' = routed \cup {[dest |-> l, packet |-> p]}
    /\ UNCHANGED <<pools, seen, tables, routes, inbound, tunnelled, answers,
                   crashes>>

Announce(l) ==
    /\ routes' = routes \cup {l}
    /\ UNCHANGED <<pools, seen, tables, packets, crashes>>

Withdraw(l) ==
    /\ routes' = routes \ {l}
    /\ UNCHANGED <<pools, seen, tables, packets, crashes>>

(***************************************************************************)
(* Balancers                                                               *)
(***************************************************************************)
IsMemberSince(l, b, g) == b # 0 /\ pools[seen[l]].joined[b] \in 1..g

Known(l, f) ==
    {e \in tracked[l] \cup Range(halfOpen[l]) :
        e.flow = f /\ IsMemberSince(l, e.backend, e.generation)}

Hashed(l, f) ==
    LET g == seen[l]
        chains == DaisyChaining /\ g > 1 /\ Owner(g - 1, f) # Owner(g, f)
    IN [flow |-> f, backend |-> Owner(g, f), generation |-> g,
        previous |-> IF chains THEN Owner(g - 1, f) ELSE 0]

\* A flow has at most one valid entry.
Decision(l, p) ==
    IF Known(l, p.flow) = {} THEN Hashed(l, p.flow)
    ELSE CHOOSE e \in Known(l, p.flow) : TRUE

OtherTracked(l, f) == {e \in tracked[l] : e.flow # f}
OtherHalfOpen(l, f) == SelectSeq(halfOpen[l], LAMBDA e : e.flow # f)
Store(l, entries, queue) ==
    /\ tracked' = [tracked EXCEPT ![l] = entries]
    /\ halfOpen' = [halfOpen EXCEPT ![l] = queue]

\* A SYN evicts only another half-open flow, and any of them.
TrackSyn(l, e) ==
    LET queue == Append(OtherHalfOpen(l, e.flow), e)
    IN IF Len(queue) <= HalfOpenMax THEN Store(l, tracked[l], queue)
       ELSE \E i \in 1..HalfOpenMax :
              Store(l, tracked[l], SelectSeq(queue, LAMBDA x : x # queue[i]))

Track(l, kind, e) ==
    LET others == OtherTracked(l, e.flow)
    IN CASE kind = "Syn" /\ Known(l, e.flow) = {} -> TrackSyn(l, e)
         [] kind = "Data" /\ Cardinality(others) < TrackedMax ->
                Store(l, others \cup {e}, OtherHalfOpen(l, e.flow))
         [] kind = "Fin" -> Store(l, others, OtherHalfOpen(l, e.flow))
         [] OTHER -> UNCHANGED tables

Forward(m) ==
    LET l == m.dest
        e == Decision(l, m.packet)
        previous == IF IsMemberSince(l, e.previous, e.generation)
                    THEN e.previous ELSE 0
    IN /\ tunnelled' = tunnelled \cup
              {[balancer |-> l, dest |-> e.backend, packet |-> m.packet,
                previous |-> previous, generation |-> e.generation]}
       /\ Track(l, m.packet.kind, e)
       /\ UNCHANGED <<pools, seen, routes, inbound, routed, answers, crashes>>

LearnPool(l, g) ==
    /\ g > seen[l]
    /\ seen' = [seen EXCEPT ![l] = g]
    /\ UNCHANGED <<pools, tables, routes, packets, crashes>>

Expire(l, f) ==
    /\ Expiring
    /\ Store(l, OtherTracked(l, f), halfOpen[l])
    /\ UNCHANGED <<pools, seen, routes, packets, crashes>>

\* The pool is durable, and the entries are not.
Crash(l) ==
    /\ crashes < MaxCrash /\ crashes' = crashes + 1
    /\ Store(l, {}, <<>>)
    /\ UNCHANGED <<pools, seen, routes, packets>>

(***************************************************************************)
(* Backends and the controller                                             *)
(***************************************************************************)
IsForeign(m) == m.packet.kind # "Syn" /\ m.packet.cookie # m.dest

Answer(m) ==
    LET f == m.packet.flow
        type == IF m.packet.kind = "Syn" THEN "SynAck"
                ELSE IF IsForeign(m) THEN "Reset" ELSE "Reply"
    IN /\ m.packet.kind \in {"Syn", "Data"}
       /\ IsForeign(m) => m.previous = 0
       /\ answers' = answers \cup {[type |-> type, source |-> m.dest,
                                    dest |-> f.client, flow |-> f]}
       /\ UNCHANGED <<pools, seen, tables, routes, inbound, routed, tunnelled,
                      crashes>>

DaisyChain(m) ==
    /\ IsForeign(m) /\ m.previous # 0
    /\ tunnelled' = tunnelled \cup
           {[m EXCEPT !.balancer = 0, !.dest = m.previous, !.previous = 0]}
    /\ UNCHANGED <<pools, seen, tables, routes, inbound, routed, answers,
                   crashes>>

ChangePool(b, status) ==
    LET active == IF status = "active" THEN Current.active \cup {b}
                  ELSE Current.active \ {b}
        since == IF status = "removed" THEN 0
                 ELSE IF Current.joined[b] = 0 THEN Len(pools) + 1
                 ELSE Current.joined[b]
    IN /\ <<b, status>> \in Change /\ Len(pools) < MaxGeneration
       /\ active # {}
       /\ active # Current.active \/ since # Current.joined[b]
       /\ pools' = Append(pools,
                          [active |-> active, table |-> Table(active),
                           joined |-> [Current.joined EXCEPT ![b] = since]])
       /\ UNCHANGED <<seen, tables, routes, packets, crashes>>

Next ==
    \/ \E f \in Flow : Connect(f)
    \/ \E f \in {a.flow : a \in answers}, kind \in Kind, b \in Backend :
           Send(f, kind, b)
    \/ \E p \in inbound : Route(p)
    \/ \E m \in routed : Forward(m)
    \/ \E m \in tunnelled : Answer(m) \/ DaisyChain(m)
    \/ \E b \in Backend, status \in Status : ChangePool(b, status)
    \/ \E l \in Balancer :
          \/ Announce(l)
          \/ \E g \in DOMAIN pools : LearnPool(l, g)
          \/ \E f \in {e.flow : e \in tracked[l]} : Expire(l, f)
    \/ \E l \in Flapping : Withdraw(l)
    \/ \E l \in Balancer : Crash(l)

Spec == Init /\ [][Next]_vars

\* Routes may flap for ever, so routing needs strong fairness.
Fairness ==
    /\ WF_vars(\E l \in Balancer : Announce(l))
    /\ WF_vars(\E l \in Balancer : LearnPool(l, Len(pools)))
    /\ SF_vars(\E p \in inbound : Route(p))
    /\ WF_vars(\E m \in routed : Forward(m) /\ tunnelled' # tunnelled)
    /\ WF_vars(\E m \in tunnelled : Answer(m))

FairSpec == Spec /\ Fairness

=============================================================================
