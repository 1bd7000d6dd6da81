------------------------- MODULE TextbookLocalCache -------------------------
(***************************************************************************)
(* A cache in the memory of one process, in front of a database. Vitillo,  *)
(* "Understanding Distributed Systems", chapter 20.                        *)
(*                                                                         *)
(* A read looks in the cache first. On a miss the process loads the row    *)
(* from the database and stores it: this is cache-aside. Three rules limit *)
(* the costs. Concurrent misses of a key share one load. An entry expires  *)
(* after its time to live (TTL), because the cache hears nothing of        *)
(* writes. A full cache evicts its least recently used (LRU) entry.        *)
(*                                                                         *)
(* A message that was sent may arrive at any later time, or twice. Not     *)
(* modelled: lost messages, crashes, invalidation, and the replies to the  *)
(* clients, which are threads of the process.                              *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  Client,
  Key,
  Capacity,  \* the most entries that the cache may hold
  Ttl,
  Ticks      \* the steps in which time passes

VARIABLES
  now,       \* the time
  written,   \* at the database: written[k][v] is the time of version v of k
  entries,   \* the cache, with the least recently used entry first
  loads,     \* the loads in flight, each with the clients that wait for it
  asked,     \* how many loads the process has begun
  messages   \* every message that was ever sent to or by the database

vars == <<now, written, entries, loads, asked, messages>>

\* The number of a version stands for the content of the row.
Current(k) == Len(written[k])

Range(s) == {s[i] : i \in DOMAIN s}
Sent(type) == {m \in messages : m.type = type}

TypeOK ==
  /\ \A k \in Key : written[k] \in Seq(0..now)
  /\ \A e \in Range(entries) : e.key \in Key /\ e.version \in 1..Current(e.key)
  /\ Cardinality({e.key : e \in Range(entries)}) = Len(entries)
  /\ \A l \in loads : l.id \in 1..asked /\ l.waiters \subseteq Client

Init ==
  /\ now = 0
  /\ written = [k \in Key |-> <<0>>]
  /\ entries = <<>>
  /\ loads = {}
  /\ asked = 0
  /\ messages = {}

Elapse(ticks) ==
  /\ now' = now + ticks
  /\ UNCHANGED <<written, entries, loads, asked, messages>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* The database                                                            *)
(***************************************************************************)
Write(k) ==
  /\ written' = [written EXCEPT ![k] = Append(@, now)]
  /\ UNCHANGED <<now, entries, loads, asked, messages>>

ReadRow(m) ==
  /\ m \in Sent("Load")
  /\ messages' = messages \cup
       {[type |-> "Row", source |-> "db", dest |-> "cache",
         id |-> m.id, version |-> Current(m.key)]}
  /\ UNCHANGED <<now, written, entries, loads, asked>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* The cache                                                               *)
(***************************************************************************)
Live(k) == {e \in Range(entries) : e.key = k /\ now < e.expires}
LoadsOf(k) == {l \in loads : l.key = k}
Without(k) == SelectSeq(entries, LAMBDA e : e.key # k)

\* The entry becomes the most recently used one. If the cache is then too large,
\* the least recently used one is evicted.
Using(e) ==
  LET all == Append(Without(e.key), e)
  IN  IF Len(all) > Capacity THEN Tail(all) ELSE all

Hit(k) ==
  /\ \E e \in Live(k) : entries' = Using(e)
  /\ UNCHANGED <<now, written, loads, asked, messages>>

\* The first read that misses begins a load, and drops the expired entry. A load
\* is always safe, so it may also replace an entry that is still live.
StartLoad(c, k) ==
  /\ LoadsOf(k) = {}
  /\ entries' = Without(k)
  /\ asked' = asked + 1
  /\ loads' = loads \cup
       {[id |-> asked + 1, key |-> k, at |-> now, waiters |-> {c}]}
  /\ messages' = messages \cup
       {[type |-> "Load", source |-> "cache", dest |-> "db",
         id |-> asked + 1, key |-> k]}
  /\ UNCHANGED <<now, written>>

\* Further reads wait for that load. Otherwise, when a popular key expires, all
\* its readers would reach the database at once: a thundering herd.
Coalesce(c, k) ==
  /\ \E l \in LoadsOf(k) :
       loads' = (loads \ {l}) \cup {[l EXCEPT !.waiters = @ \cup {c}]}
  /\ UNCHANGED <<now, written, entries, asked, messages>>

\* The row may be as old as its load, so the TTL counts from there. A shorter
\* lifetime is allowed, for example so that keys do not expire together.
Expiries(l) == (l.at + 1)..(l.at + Ttl)

FinishLoad(m) ==
  /\ m \in Sent("Row")
  /\ \E l \in loads :
       /\ l.id = m.id
       /\ loads' = loads \ {l}
       /\ \E t \in Expiries(l) :
            entries' =
              Using([key |-> l.key, version |-> m.version, expires |-> t])
  /\ UNCHANGED <<now, written, asked, messages>>

\* Any entry may be dropped at any time, so other policies than LRU are correct
\* too. They only differ in how often a read hits.
Evict(k) ==
  /\ entries' = Without(k)
  /\ UNCHANGED <<now, written, loads, asked, messages>>

-----------------------------------------------------------------------------
Next ==
  \/ \E ticks \in Ticks : Elapse(ticks)
  \/ \E k \in Key : Write(k) \/ Hit(k) \/ Evict(k)
  \/ \E c \in Client, k \in Key : StartLoad(c, k) \/ Coalesce(c, k)
  \/ \E m \in messages : ReadRow(m) \/ FinishLoad(m)

Spec == Init /\ [][Next]_vars

IsLoading(k, m) == \E l \in LoadsOf(k) : l.id = m.id

\* WF says that an action which stays enabled is eventually taken.
FairSpec ==
  /\ Spec
  /\ \A k \in Key :
       /\ WF_vars(\E m \in messages : IsLoading(k, m) /\ ReadRow(m))
       /\ WF_vars(\E m \in messages : IsLoading(k, m) /\ FinishLoad(m))

-----------------------------------------------------------------------------
(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
\* However many clients miss a key, the database has one load of it to answer.
OneLoadPerKeyInv == \A k \in Key : Cardinality(LoadsOf(k)) <= 1

\* A read cannot hit a version that was overwritten a TTL ago, or earlier.
StaleLeTtlInv ==
  \A k \in Key : \A e \in Live(k) :
    e.version < Current(k) => now < written[k][e.version + 1] + Ttl

CapacityInv == Len(entries) <= Capacity

\* Every load ends, so no client waits for ever. ~> reads "leads to".
LoadEndsProp == \A k \in Key : LoadsOf(k) # {} ~> LoadsOf(k) = {}

\* Expected to fail: within the TTL, a read can hit an overwritten version.
DebugNeverStale == \A k \in Key : \A e \in Live(k) : e.version = Current(k)

=============================================================================
