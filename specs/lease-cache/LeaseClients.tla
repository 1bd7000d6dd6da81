---------------------------- MODULE LeaseClients ----------------------------
(***************************************************************************)
(* The clients of LeaseCache.tla, and the guarantee in their terms. A read *)
(* begins, and returns the value of the cache's or the database's reply. A *)
(* write returns when the cache has confirmed its invalidation.            *)
(*                                                                         *)
(* A reply may arrive at any later time, or never.                         *)
(***************************************************************************)
EXTENDS LeaseCache

VARIABLES
    values,      \* the cache's replies to reads, each with its value
    confirmed,   \* the writes whose invalidation the cache has confirmed
    returned,    \* the newest write that has returned; 0 before any
    began,       \* began[r]: what `returned' was when read r began
    results      \* results[r]: the value that read r has returned

calls == <<returned, began, results>>
replies == <<values, confirmed>>

\* Adds an entry to a function.
With(f, key, value) ==
    [k \in DOMAIN f \cup {key} |-> IF k = key THEN value ELSE f[k]]

Open == DOMAIN began \ DOMAIN results

ClientsInit ==
    /\ Init
    /\ values = {} /\ confirmed = {}
    /\ returned = 0 /\ began = <<>> /\ results = <<>>

BeginRead(r) ==
    /\ r \notin DOMAIN began
    /\ began' = With(began, r, returned)
    /\ UNCHANGED <<returned, results>>

\* The database's replies that read r may use: those to its own leases.
RowsFor(r) == {row \in rows : leases[row.token] = r}

ReturnRead(r) ==
    /\ r \in Open
    /\ \E reply \in {hit \in values : hit.read = r} \cup RowsFor(r) :
          results' = With(results, r, reply.value)
    /\ UNCHANGED <<returned, began>>

IsComplete(write) == write \in confirmed

ReturnWrite(write) ==
    /\ IsComplete(write)
    /\ write > returned /\ returned' = write
    /\ UNCHANGED <<began, results>>

\* A step of LeaseCache, with the reply that it sends.
Serve ==
    \/ \E r \in Open :
          /\ Hit(r)
          /\ values' = values \cup {[read |-> r, value |-> cached]}
          /\ UNCHANGED confirmed
    \/ \E write \in 1..MaxWrite :
          /\ Invalidate(write)
          /\ confirmed' = confirmed \cup {write}
          /\ UNCHANGED values
    \/ /\ \/ \E r \in Open : Grant(r)
          \/ \E token \in DOMAIN leases :
                Load(token) \/ \E value \in Value : Fill(token, value)
          \/ Write \/ Expire \/ Evict
       /\ UNCHANGED replies

ClientsNext ==
    \/ Serve /\ UNCHANGED calls
    \/ /\ \/ \E r \in Read : BeginRead(r) \/ ReturnRead(r)
          \/ \E write \in 1..newest : ReturnWrite(write)
       /\ UNCHANGED <<vars, replies>>

ClientsSpec == ClientsInit /\ [][ClientsNext]_<<vars, replies, calls>>

\* Once a write has returned, no read that begins later returns an older value.
FreshReadInv == \A r \in DOMAIN results : results[r] \in began[r]..newest

=============================================================================
