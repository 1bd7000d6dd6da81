----------------------------- MODULE Freshness -----------------------------
(***************************************************************************)
(* How old a cached value can be, and which entry is evicted.  The history *)
(* variables record what these guarantees refer to.  They do not restrict  *)
(* LocalCache.                                                             *)
(***************************************************************************)
EXTENDS LocalCache

VARIABLES
    replaced,    \* the rows that were overwritten, each with the time
    sinceNews,   \* sinceNews[k]: the rows of k since its last invalidation
    sinceOwn,    \* sinceOwn[k]: those since this process last wrote it
    recency      \* the keys that were hit or stored, the latest one last

all == <<vars, replaced, sinceNews, sinceOwn, recency>>

\* The keys that a step stores.
Stored == KeysOf(Range(cache') \ Range(cache))
          \cup IF batch' = {} THEN KeysOf(InBatch) ELSE {}
KeysIn(entries) == [i \in DOMAIN entries |-> entries[i].key]

History(used) ==
    /\ replaced' = replaced \cup {[key |-> k, value |-> db[k], at |-> now] :
                                     k \in {x \in Key : db'[x] # db[x]}}
    /\ sinceNews' = [k \in Key |->
         IF Invalidate(k) THEN {db[k]} ELSE sinceNews[k] \cup {db'[k]}]
    /\ sinceOwn' = [k \in Key |->
         IF committed' # committed /\ k \in KeysOf(requests[committed'].writes)
            /\ \E b \in batch : b.id = committed'
         THEN {db'[k]} ELSE sinceOwn[k] \cup {db'[k]}]
    /\ recency' = SelectSeq(recency, LAMBDA k : k \notin used)
                  \o SelectSeq(KeysIn(cache'), LAMBDA k : k \in used)

HistoryNext ==
    \/ \E k \in Key : Hit(k) /\ History({k})
    \/ Next /\ (\A k \in Key : ~Hit(k)) /\ History(Stored)

HistorySpec ==
    /\ Init /\ replaced = {} /\ recency = <<>>
    /\ sinceNews = [k \in Key |-> {Absent}] /\ sinceOwn = sinceNews
    /\ [][HistoryNext]_all

\* A pending write can be overwritten once the database has applied it.
Applied == UNION {Pending(b) : b \in {x \in batch : committed = x.id}}
Copies == Range(cache) \cup IF Policy = "write-back" THEN Applied ELSE {}
Servable == {e \in Copies : now < e.expires /\ e.value # Failed}

\* A value is served for less than Ttl after it was overwritten.
StaleLeTtlInv ==
    \A e \in Servable :
        \/ e.value = db[e.key]
        \/ \E r \in replaced :
             r.key = e.key /\ r.value = e.value /\ now < r.at + Ttl

\* A value from before an invalidation never comes back.
NoResurrectInv == \A e \in Servable : e.value \in sinceNews[e.key]

\* Once a batch has ended, no value from before it is served.
ReadYourWritesInv ==
    \A e \in Servable :
        e.key \notin KeysOf(InBatch) => e.value \in sinceOwn[e.key]

\* The entries are in the order of their last use, so the first is evicted.
LruOrderInv ==
    KeysIn(cache) = SelectSeq(recency, LAMBDA k : k \in KeysOf(Range(cache)))

InvalidatedCopy == INSTANCE InvalidatedCopy WITH
    recent <- sinceNews,
    served <- {[key |-> e.key, value |-> e.value] :
                  e \in Servable \cap Range(cache)}

RefinesInvalidatedCopy == InvalidatedCopy!Spec

=============================================================================
