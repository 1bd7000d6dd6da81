---------------------------- MODULE CdnHierarchy ----------------------------
(***************************************************************************)
(* One page in a two-tier CDN: edges, an origin shield and the origin      *)
(* (Nygren et al. 2010).  Each cache collapses concurrent                  *)
(* misses into one fill.  A purge removes the page from the shield and     *)
(* then from the edges, and spoils the fills that are in flight.           *)
(*                                                                         *)
(* A request keeps its number through all tiers, and a fill is known by    *)
(* the request that began it.  Messages are lost and reordered, but not    *)
(* duplicated.  Not modelled: expiry and revalidation (HttpCache.tla), how *)
(* a purge reaches the edges (PurgeLog.tla), and the path that a message   *)
(* takes (OverlayRouting.tla).                                             *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Edge,        \* a set of strings
    Variant,     \* the values of the request field that Vary names
    Cacheable,   \* whether the origin allows caches to store the page
    Capacity,    \* the number of variants that a cache keeps
    Faults,      \* the names of the fault actions that may happen
    MaxRequest, MaxVersion, MaxPurge, MaxCrash      \* bounds

Shield == "shield"
Cache == Edge \cup {Shield}

VARIABLES
    newest,      \* the version of the page at the origin
    requests,    \* requests[r]: the edge and the variant of request r
    stored,      \* stored[c]: the pages in cache c, oldest first
    fills,       \* fills[c]: its open requests upstream, with their askers
    messages,    \* the requests and responses in flight
    purges,      \* the number of purges
    cleared,     \* cleared[e]: the last purge that edge e has applied
    crashes

vars == <<newest, requests, stored, fills, messages, purges, cleared, crashes>>

Range(s) == {s[i] : i \in DOMAIN s}
Failure == [variant |-> "", version |-> -1]

TypeOK ==
    /\ newest \in 0..MaxVersion
    /\ Range(requests) \subseteq [edge : Edge, variant : Variant]
    /\ \A c \in Cache :
         /\ Len(stored[c]) <= Capacity
         /\ Range(stored[c]) \subseteq [variant : Variant, version : 0..newest]
         /\ \A f \in fills[c] : Range(f.askers) \subseteq DOMAIN requests
    /\ \A m \in messages : m.number \in DOMAIN requests
    /\ cleared \in [Edge -> 0..purges]

Init ==
    /\ newest = 0
    /\ requests = <<>>
    /\ stored = [c \in Cache |-> <<>>]
    /\ fills = [c \in Cache |-> {}]
    /\ messages = {}
    /\ purges = 0
    /\ cleared = [e \in Edge |-> 0]
    /\ crashes = 0

Request(dest, r) == [type |-> "Request", dest |-> dest, number |-> r]
Response(dest, r, page) ==
    [type |-> "Response", dest |-> dest, number |-> r, page |-> page]
Upstream(c) == IF c = Shield THEN "origin" ELSE Shield
Downstream(c, r) == IF c = Shield THEN requests[r].edge ELSE "client"

\* The pages, none or one, that may answer request r.
Matching(pages, r) == {p \in Range(pages) : p.variant = requests[r].variant}
NewFill(r) == [askers |-> <<r>>, good |-> TRUE]
IsAt(m, type, dest) == m \in messages /\ m.type = type /\ m.dest = dest

(***************************************************************************)
(* Clients and the origin                                                  *)
(***************************************************************************)
\* A client that fails over to another edge or region makes a new request.
Get(e, v) ==
    /\ Len(requests) < MaxRequest
    /\ requests' = Append(requests, [edge |-> e, variant |-> v])
    /\ messages' = messages \cup {Request(e, Len(requests) + 1)}
    /\ UNCHANGED <<newest, stored, fills, purges, cleared, crashes>>

\* A response reaches its client, or a cache that no longer waits for it.
Return(m) ==
    /\ m \in messages /\ m.type = "Response"
    /\ m.dest \in Cache => \A f \in fills[m.dest] : Head(f.askers) # m.number
    /\ messages' = messages \ {m}
    /\ UNCHANGED <<newest, requests, stored, fills, purges, cleared, crashes>>

Write ==
    /\ newest < MaxVersion
    /\ newest' = newest + 1
    /\ UNCHANGED <<requests, stored, fills, messages, purges, cleared, crashes>>

Respond(m) ==
    /\ IsAt(m, "Request", "origin")
    /\ LET page == [variant |-> requests[m.number].variant, version |-> newest]
       IN messages' = (messages \ {m}) \cup {Response(Shield, m.number, page)}
    /\ UNCHANGED <<newest, requests, stored, fills, purges, cleared, crashes>>

(***************************************************************************)
(* Caches                                                                  *)
(***************************************************************************)
\* A cache serves what it has, whatever the state of the tiers above it.
Hit(c, m) ==
    /\ IsAt(m, "Request", c)
    /\ \E page \in Matching(stored[c], m.number) :
         messages' = (messages \ {m})
                     \cup {Response(Downstream(c, m.number), m.number, page)}
    /\ UNCHANGED <<newest, requests, stored, fills, purges, cleared, crashes>>

Joinable(c) == {f \in fills[c] : f.good}

CollapseWait(c, m) ==
    /\ IsAt(m, "Request", c)
    /\ Matching(stored[c], m.number) = {}
    /\ \E f \in Joinable(c) :
         fills' = [fills EXCEPT ![c] =
                     (@ \ {f}) \cup {[f EXCEPT !.askers = Append(@, m.number)]}]
    /\ messages' = messages \ {m}
    /\ UNCHANGED <<newest, requests, stored, purges, cleared, crashes>>

Miss(c, m) ==
    /\ IsAt(m, "Request", c)
    /\ Matching(stored[c], m.number) = {}
    /\ Joinable(c) = {}
    /\ fills' = [fills EXCEPT ![c] = @ \cup {NewFill(m.number)}]
    /\ messages' = (messages \ {m}) \cup {Request(Upstream(c), m.number)}
    /\ UNCHANGED <<newest, requests, stored, purges, cleared, crashes>>

\* What the cache may hold after a response.  Of two responses for one
\* variant it keeps either; HttpCache.tla says which.
Stores(c, f, page) ==
    LET others == SelectSeq(stored[c], LAMBDA p : p.variant # page.variant)
        room == IF Len(others) < Capacity THEN others ELSE Tail(others)
    IN IF page = Failure \/ ~Cacheable \/ ~f.good THEN {stored[c]}
       ELSE IF others = stored[c] THEN {Append(room, page)}
       ELSE {Append(room, page), stored[c]}

\* When a fill ends, its first asker gets the response.  The others are
\* served from the store, or else each is forwarded on its own.
Waiters(f) == Range(Tail(f.askers))
ForWaiter(pages, r) == Matching(pages, r)
Refills(missed) == {NewFill(r) : r \in missed}
Missed(f, pages) == {r \in Waiters(f) : ForWaiter(pages, r) = {}}
FillsAfter(c, f, pages) == (fills[c] \ {f}) \cup Refills(Missed(f, pages))
SentAfter(c, f, page, pages) ==
    LET first == Head(f.askers)
        own == IF page = Failure /\ Matching(pages, first) # {}
               THEN Matching(pages, first) ELSE {page}
    IN {Response(Downstream(c, first), first, p) : p \in own}
       \cup UNION {{Response(Downstream(c, r), r, p) :
                        p \in ForWaiter(pages, r)} : r \in Waiters(f)}
       \cup {Request(Upstream(c), Head(g.askers)) :
                g \in Refills(Missed(f, pages))}

Fill(c, m) ==
    /\ IsAt(m, "Response", c)
    /\ \E f \in {g \in fills[c] : Head(g.askers) = m.number} :
         \E pages \in Stores(c, f, m.page) :
           /\ stored' = [stored EXCEPT ![c] = pages]
           /\ fills' = [fills EXCEPT ![c] = FillsAfter(c, f, pages)]
           /\ messages' = (messages \ {m}) \cup SentAfter(c, f, m.page, pages)
    /\ UNCHANGED <<newest, requests, purges, cleared, crashes>>

(***************************************************************************)
(* Purging                                                                 *)
(***************************************************************************)
\* The response of a spoiled fill may be older than the purge.
Spoiled(open) == {[f EXCEPT !.good = FALSE] : f \in open}
AfterPurge(c) == <<>>

Purge ==
    /\ purges < MaxPurge
    /\ purges' = purges + 1
    /\ stored' = [stored EXCEPT ![Shield] = AfterPurge(Shield)]
    /\ fills' = [fills EXCEPT ![Shield] = Spoiled(@)]
    /\ UNCHANGED <<newest, requests, messages, cleared, crashes>>

ApplyPurge(e, n) ==
    /\ n \in (cleared[e] + 1)..purges
    /\ cleared' = [cleared EXCEPT ![e] = n]
    /\ stored' = [stored EXCEPT ![e] = AfterPurge(e)]
    /\ fills' = [fills EXCEPT ![e] = Spoiled(@)]
    /\ UNCHANGED <<newest, requests, messages, purges, crashes>>

(***************************************************************************)
(* Faults                                                                  *)
(***************************************************************************)
GiveUp(c, r) ==
    /\ "GiveUp" \in Faults
    /\ \E f \in {g \in fills[c] : Head(g.askers) = r} :
         /\ fills' = [fills EXCEPT ![c] = FillsAfter(c, f, stored[c])]
         /\ messages' = messages \cup SentAfter(c, f, Failure, stored[c])
    /\ UNCHANGED <<newest, requests, stored, purges, cleared, crashes>>

Lose(m) ==
    /\ "Lose" \in Faults /\ m \in messages
    /\ messages' = messages \ {m}
    /\ UNCHANGED <<newest, requests, stored, fills, purges, cleared, crashes>>

Evict(c) ==
    /\ "Evict" \in Faults
    /\ stored' = [stored EXCEPT ![c] = <<>>]
    /\ UNCHANGED <<newest, requests, fills, messages, purges, cleared, crashes>>

\* A write passes through the cache, or an edge drops all its pages.
Discard(c) ==
    /\ "Discard" \in Faults
    /\ stored' = [stored EXCEPT ![c] = <<>>]
    /\ fills' = [fills EXCEPT ![c] = Spoiled(@)]
    /\ UNCHANGED <<newest, requests, messages, purges, cleared, crashes>>

Crash(c) ==
    /\ crashes < MaxCrash
    /\ crashes' = crashes + 1
    /\ stored' = [stored EXCEPT ![c] = <<>>]
    /\ fills' = [fills EXCEPT ![c] = {}]
    /\ UNCHANGED <<newest, requests, messages, purges, cleared>>

Next ==
    \/ \E e \in Edge, v \in Variant : Get(e, v)
    \/ Write \/ Purge
    \/ \E e \in Edge, n \in 1..purges : ApplyPurge(e, n)
    \/ \E m \in messages : Respond(m) \/ Return(m) \/ Lose(m)
    \/ \E c \in Cache, m \in messages :
         Hit(c, m) \/ CollapseWait(c, m) \/ Miss(c, m) \/ Fill(c, m)
    \/ \E c \in Cache, r \in DOMAIN requests : GiveUp(c, r)
    \/ \E c \in Cache : Evict(c) \/ Discard(c) \/ Crash(c)

Fairness ==
    /\ \A c \in Cache : WF_vars(\E r \in DOMAIN requests : GiveUp(c, r))
    /\ \A e \in Edge : WF_vars(\E n \in 1..purges : ApplyPurge(e, n))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

(***************************************************************************)
(* Properties.  Those that need a history are in PurgeBarrier.tla.         *)
(***************************************************************************)
Pages == {m \in messages : m.type = "Response" /\ m.page # Failure}

\* A collapsed request never gets the variant of another request.
VariantRespectedInv ==
    \A m \in Pages : m.page.variant = requests[m.number].variant

\* Unless something went wrong, a burst of misses costs one fill in each tier.
OneFillPerTierInv ==
    Cacheable /\ Cardinality(Variant) = 1 /\ purges = 0 /\ Faults = {}
        => \A c \in Cache : Cardinality(fills[c]) <= 1

\* A request waits for at most one fill of another request in each cache.
WaitsOnceProp ==
    [][\A c \in Cache : \A f \in fills[c], g \in fills'[c] :
          Waiters(f) \cap Waiters(g) # {} => Head(f.askers) = Head(g.askers)
      ]_vars

\* Every purge reaches every edge, and no request waits for ever.
PurgeEverywhereProp == <>[](\A e \in Edge : cleared[e] = purges)
FillsEndProp == <>[](\A c \in Cache : fills[c] = {})

=============================================================================
