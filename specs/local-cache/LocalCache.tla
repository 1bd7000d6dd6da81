----------------------------- MODULE LocalCache -----------------------------
(***************************************************************************)
(* A cache in the memory of one process, in front of a database that other *)
(* processes also write: LRU eviction, TTLs, request coalescing, and the   *)
(* policies cache-aside, write-through and write-back.                     *)
(*                                                                         *)
(* Requests and rows stay in their variables, so they can be lost,         *)
(* duplicated and delayed.  An invalidation may come at any time or never, *)
(* so the other processes need no more than WriteElsewhere.  Not modelled: *)
(* the replies to clients, and the time at which write-back sends a batch. *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Key,            \* a set of numbers
    Client,
    Value,          \* what this process writes; 0 deletes the key
    OtherValue,     \* what other processes write
    Policy, Capacity, DirtyMax,
    Ttl, NegativeTtl, ErrorTtl,
    Jitter,         \* Jitter[k]: the values of k live this much less than Ttl
    Refresh,        \* a hit in this last part of a lifetime starts a load
    Ticks,          \* the steps in which time passes
    Optional,       \* a subset of {"Invalidate", "FailLoad", "Count"}
    MaxTime, MaxRequest, MaxOther, MaxCrash     \* bounds

ASSUME Policy \in {"cache-aside", "write-through", "write-back"}

VARIABLES
    db,          \* db[k]: the row of k; 0 if it is absent
    committed,   \* the last request of this process that the database applied
    others,      \* the number of writes by other processes
    now,         \* the monotonic clock of the process
    cache,       \* the entries, the least recently used one first
    loads,       \* the loads in flight; only a current one is stored
    dirty,       \* the writes that wait for the next batch
    batch,       \* the batch in flight, as a set of at most one
    requests,    \* the loads and batches sent; an index is a request's id
    rows,        \* the rows that the database has sent
    crashes,
    notices      \* the invalidations since the last crash, if they are counted

vars == <<db, committed, others, now, cache, loads, dirty, batch, requests,
          rows, crashes, notices>>
database == <<db, committed, others, rows>>
counters == <<crashes, notices>>

Absent == 0
Failed == -1
Range(s) == {s[i] : i \in DOMAIN s}
KeysOf(S) == {x.key : x \in S}

TypeOK ==
    /\ db \in [Key -> {Absent} \cup Value \cup OtherValue]
    /\ KeysOf(Range(cache) \cup loads \cup dirty) \subseteq Key
    /\ Cardinality(KeysOf(Range(cache))) = Len(cache)
    /\ \A x \in loads \cup batch \cup rows : x.id \in DOMAIN requests
    /\ Cardinality(batch) <= 1

Init ==
    /\ db = [k \in Key |-> Absent]
    /\ committed = 0 /\ others = 0 /\ now = 0 /\ crashes = 0
    /\ notices = 0
    /\ cache = <<>> /\ requests = <<>>
    /\ loads = {} /\ dirty = {} /\ batch = {} /\ rows = {}

(***************************************************************************)
(* The store                                                               *)
(***************************************************************************)
Without(entries, keys) == SelectSeq(entries, LAMBDA e : e.key \notin keys)
Live(k) == {e \in Range(cache) : e.key = k /\ now < e.expires}

Inserted(entries, e) ==
    LET all == Append(Without(entries, {e.key}), e)
    IN IF Len(all) > Capacity THEN Tail(all) ELSE all
Touched(e) == Inserted(cache, e)

\* A lifetime counts from the time at which the database was asked.
Lifetime(k, v) ==
    CASE v = Absent -> NegativeTtl
      [] v = Failed -> ErrorTtl
      [] OTHER -> Ttl - Jitter[k]
Entry(k, v, since) ==
    [key |-> k, value |-> v, expires |-> since + Lifetime(k, v)]

(***************************************************************************)
(* Reads                                                                   *)
(***************************************************************************)
InBatch == UNION {requests[b.id].writes : b \in batch}

\* Write-back answers from its pending writes, which changes nothing.  Those in
\* flight are entries like others; without one, the database is asked.
Intact(b) == {w \in InBatch : w.key \notin b.spoiled}
Pending(b) == {Entry(w.key, w.value, b.at) : w \in Intact(b)}
ReadsCache(k) == Policy = "write-back" => k \notin KeysOf(dirty \cup InBatch)
Current(k) == {l \in loads : l.key = k /\ l.current}

\* The bound on requests, of which dirty writes need one.
HasRoom == Len(requests) + (IF dirty = {} THEN 0 ELSE 1) < MaxRequest
NewLoad(k, waiters) ==
    [id |-> Len(requests) + 1, key |-> k, at |-> now, waiters |-> waiters,
     current |-> TRUE]
Asked(k) == Append(requests, [type |-> "Load", key |-> k])

Hit(k) ==
    /\ ReadsCache(k)
    /\ \E e \in Live(k) :
         /\ cache' = Touched(e)
         /\ IF e.value > 0 /\ e.expires - now <= Refresh /\ Current(k) = {}
            THEN /\ HasRoom
                 /\ loads' = loads \cup {NewLoad(k, {})}
                 /\ requests' = Asked(k)
            ELSE UNCHANGED <<loads, requests>>
    /\ UNCHANGED <<database, now, dirty, batch, counters>>

Joinable(k) == Current(k)

Coalesce(c, k) ==
    /\ ReadsCache(k) /\ Live(k) = {}
    /\ \E l \in Joinable(k) :
         loads' = (loads \ {l}) \cup {[l EXCEPT !.waiters = @ \cup {c}]}
    /\ cache' = Without(cache, {k})
    /\ UNCHANGED <<database, now, dirty, batch, requests, counters>>

StartLoad(c, k) ==
    /\ ReadsCache(k) /\ Live(k) = {} /\ Joinable(k) = {} /\ HasRoom
    /\ loads' = loads \cup {NewLoad(k, {c})}
    /\ requests' = Asked(k)
    /\ cache' = Without(cache, {k})
    /\ UNCHANGED <<database, now, dirty, batch, counters>>

ReadRow(id) ==
    /\ id \in DOMAIN requests /\ requests[id].type = "Load"
    /\ rows' = rows \cup {[id |-> id, value |-> db[requests[id].key]]}
    /\ UNCHANGED <<db, committed, others, now, cache, loads, dirty, batch,
                   requests, counters>>

Since(l) == l.at

FinishLoad(row) ==
    /\ row \in rows
    /\ \E l \in {x \in loads : x.id = row.id} :
         /\ loads' = loads \ {l}
         /\ cache' = IF l.current
                     THEN Inserted(cache, Entry(l.key, row.value, Since(l)))
                     ELSE cache
    /\ UNCHANGED <<database, now, dirty, batch, requests, counters>>

FailLoad(id) ==
    /\ "FailLoad" \in Optional
    /\ \E l \in {x \in loads : x.id = id} :
         /\ loads' = loads \ {l}
         /\ cache' = IF l.current /\ Live(l.key) = {}
                     THEN Inserted(cache, Entry(l.key, Failed, now))
                     ELSE cache
    /\ UNCHANGED <<database, now, dirty, batch, requests, counters>>

\* A load that began before an invalidation or a write may bring an old row.
Detached(keys) ==
    {[l EXCEPT !.current = @ /\ l.key \notin keys] : l \in loads}
Spoiled(k) ==
    {[b EXCEPT !.spoiled = @ \cup ({k} \cap KeysOf(InBatch))] : b \in batch}

\* Without the count, code that ignores an invalidation would only stutter,
\* which every specification allows.  Random histories count; a search cannot.
Invalidate(k) ==
    /\ "Invalidate" \in Optional
    /\ cache' = Without(cache, {k})
    /\ loads' = Detached({k})
    /\ batch' = Spoiled(k)
    /\ notices' = IF "Count" \in Optional THEN notices + 1 ELSE notices
    /\ UNCHANGED <<database, now, dirty, requests, crashes>>

(***************************************************************************)
(* Writes                                                                  *)
(***************************************************************************)
Put(k, v) ==
    /\ dirty # {} \/ HasRoom
    /\ Cardinality(KeysOf(dirty) \cup {k}) <= DirtyMax
    /\ dirty' = {w \in dirty : w.key # k} \cup {[key |-> k, value |-> v]}
    /\ UNCHANGED <<database, now, cache, loads, batch, requests, counters>>

SendBatch ==
    /\ dirty # {} /\ batch = {}
    /\ requests' = Append(requests, [type |-> "Store", writes |-> dirty])
    /\ batch' = {[id |-> Len(requests) + 1, at |-> now, spoiled |-> {}]}
    /\ dirty' = {}
    /\ UNCHANGED <<database, now, cache, loads, counters>>

Commit(id) ==
    /\ id \in DOMAIN requests /\ requests[id].type = "Store" /\ id > committed
    /\ committed' = id
    /\ LET writes == requests[id].writes
       IN db' = [k \in Key |-> IF k \in KeysOf(writes)
                               THEN (CHOOSE w \in writes : w.key = k).value
                               ELSE db[k]]
    /\ UNCHANGED <<others, rows, now, cache, loads, dirty, batch, requests,
                   counters>>

\* The caches that result from inserting the entries of a batch, in any order.
RECURSIVE Filled(_, _, _)
Filled(entries, writes, since) ==
    IF writes = {} THEN {entries}
    ELSE UNION {Filled(Inserted(entries, Entry(w.key, w.value, since)),
                       writes \ {w}, since) : w \in writes}

IsDurable(b) == committed = b.id

FinishBatch ==
    /\ \E b \in batch :
         /\ IsDurable(b)
         /\ LET kept == IF Policy = "cache-aside" THEN {} ELSE Intact(b)
            IN cache' \in Filled(Without(cache, KeysOf(InBatch)), kept, b.at)
    /\ loads' = Detached(KeysOf(InBatch))
    /\ batch' = {}
    /\ UNCHANGED <<database, now, dirty, requests, counters>>

(***************************************************************************)
(* The environment                                                         *)
(***************************************************************************)
WriteElsewhere(k, v) ==
    /\ others < MaxOther
    /\ others' = others + 1
    /\ db' = [db EXCEPT ![k] = v]
    /\ UNCHANGED <<committed, rows, now, cache, loads, dirty, batch, requests,
                   counters>>

Elapse(ticks) ==
    /\ now + ticks <= MaxTime
    /\ now' = now + ticks
    /\ UNCHANGED <<database, cache, loads, dirty, batch, requests, counters>>

\* The dirty writes are lost.  A batch in flight may still be committed.
Crash ==
    /\ crashes < MaxCrash
    /\ crashes' = crashes + 1 /\ notices' = 0
    /\ now' = 0 /\ cache' = <<>> /\ loads' = {} /\ dirty' = {} /\ batch' = {}
    /\ UNCHANGED <<database, requests>>

Next ==
    \/ \E k \in Key : Hit(k) \/ Invalidate(k)
    \/ \E c \in Client, k \in Key : Coalesce(c, k) \/ StartLoad(c, k)
    \/ \E id \in DOMAIN requests : ReadRow(id) \/ FailLoad(id) \/ Commit(id)
    \/ \E row \in rows : FinishLoad(row)
    \/ \E k \in Key, v \in Value : Put(k, v)
    \/ SendBatch \/ FinishBatch
    \/ \E k \in Key, v \in OtherValue : WriteElsewhere(k, v)
    \/ \E ticks \in Ticks : Elapse(ticks)
    \/ Crash

\* The database need not answer a load.
Fairness ==
    /\ WF_vars(\E id \in DOMAIN requests : FailLoad(id))
    /\ WF_vars(SendBatch) /\ WF_vars(FinishBatch)
    /\ WF_vars(\E b \in batch : Commit(b.id))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

(***************************************************************************)
(* Properties.  Those that need a history are in Freshness.tla.            *)
(***************************************************************************)
CapacityInv == Len(cache) <= Capacity /\ Cardinality(dirty) <= DirtyMax

\* Concurrent misses of a key cost one load.
OneLoadPerKeyInv == \A k \in Key : Cardinality(Current(k)) <= 1

\* A failure is cached only briefly.
ErrorBriefInv ==
    \A e \in Range(cache) : e.value = Failed => e.expires <= now + ErrorTtl

\* A batch ends only when the database has it, or by a crash.
NoLostDirtyProp ==
    [][\A b \in batch :
         batch' = {} /\ crashes' = crashes => committed >= b.id]_vars

\* Every waiter is released, and every write is flushed.
EveryWaiterReleasedProp == <>[](loads = {})
EventuallyFlushedProp == <>[](dirty = {} /\ batch = {})

=============================================================================
