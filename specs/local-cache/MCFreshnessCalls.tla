-------------------------- MODULE MCFreshnessCalls --------------------------
(***************************************************************************)
(* The properties of Freshness are about the entries that have not         *)
(* expired, and about the writes that are dirty. These two tie them to the *)
(* calls of a client.                                                      *)
(***************************************************************************)
EXTENDS MCFreshness

\* A read hits only an entry that has not expired.
HitIsLiveInv ==
    \A k \in Key : ENABLED Hit(k) =>
        \E e \in Range(cache) : e.key = k /\ now < e.expires

\* A write that the cache takes waits for the next batch.
PutIsKeptInv ==
    \A k \in Key, v \in Value : ENABLED Put(k, v) =>
        ENABLED (Put(k, v) /\ [key |-> k, value |-> v] \in dirty')

\* A faulty definition: an entry is served after it has expired.
EntriesOf(k) == {e \in Range(cache) : e.key = k}
=============================================================================
