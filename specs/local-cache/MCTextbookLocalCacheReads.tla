--------------------- MODULE MCTextbookLocalCacheReads ----------------------
(***************************************************************************)
(* The guarantee of TextbookLocalCache, by what a read can return. It does *)
(* not trust Live to say which entries are served.                         *)
(***************************************************************************)
EXTENDS MCTextbookLocalCache

\* The entry had not been overwritten before this time.
WasCurrent(e, time) ==
  e.version < Current(e.key) => written[e.key][e.version + 1] >= time

\* A hit returns a version that was current less than a TTL ago.
HitIsRecentInv ==
  \A k \in Key : ENABLED Hit(k) =>
    \E e \in Range(entries) :
      e.key = k /\ (now < Ttl \/ WasCurrent(e, now - Ttl + 1))

\* A load ends with a version that was current during the load.
LoadReturnsProp ==
  [][\A l \in loads : (\A other \in loads' : other.id # l.id) =>
       \E e \in Range(entries') : e.key = l.key /\ WasCurrent(e, l.at)]_vars

\* A faulty definition: a hit does not look at the expiry.
HitAnyEntry(k) ==
  /\ \E e \in Range(entries) : e.key = k /\ entries' = Using(e)
  /\ UNCHANGED <<now, written, loads, asked, messages>>
=============================================================================
