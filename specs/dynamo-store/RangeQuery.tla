---------------------------- MODULE RangeQuery -----------------------------
(***************************************************************************)
(* A range query over quorums, within one partition.  Each replica answers *)
(* with a page: its first entries in the range, tombstones included.  The  *)
(* client merges the pages of a read quorum, and repeats the query from    *)
(* where the result ended.                                                 *)
(*                                                                         *)
(* A truncated page says nothing about later keys.  For those, the other   *)
(* replicas are no quorum, and may all be stale.  So the result ends with  *)
(* the shortest truncated page.  Cassandra calls the problem a short read. *)
(*                                                                         *)
(* Not modelled: how writes reach the replicas, and read repair            *)
(* (DynamoQuorum.tla).                                                     *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Replica,
    Client,
    Key,           \* the sort keys
    Write,         \* the puts of a value; each is a record with a field key
    Query,         \* records [from, to, limit], for from <= key < to
    ReadQuorum,
    WriteQuorum,
    None

ASSUME ReadQuorum + WriteQuorum > Cardinality(Replica)

VARIABLES
    values,        \* values[n]: the writes whose values the replica n holds
    replaced,      \* replaced[n]: those that it knows as deleted or replaced
    entries,       \* entries[n]: its keys that have a value or a tombstone
    query,         \* query[c]: the open query of the client c, or None
    pages,         \* pages[c]: the answers to that query
    expected       \* expected[c]: what write quorums knew when it began

replicaVars == <<values, replaced, entries>>
clientVars == <<query, pages, expected>>
vars == <<replicaVars, clientVars>>

TypeOK ==
    /\ values \in [Replica -> SUBSET Write]
    /\ replaced \in [Replica -> SUBSET Write]
    /\ entries \in [Replica -> SUBSET Key]
    /\ query \in [Client -> Query \cup {None}]
    /\ \A c \in Client : \A page \in pages[c] : page.replica \in Replica

NoWrites == [seen |-> {}, replaced |-> {}]

Init ==
    /\ values = [n \in Replica |-> {}]
    /\ replaced = [n \in Replica |-> {}]
    /\ entries = [n \in Replica |-> {}]
    /\ query = [c \in Client |-> None]
    /\ pages = [c \in Client |-> {}]
    /\ expected = [c \in Client |-> NoWrites]

\* The order of sort keys, and the least key after k.
Less(j, k) == j < k
After(k) == k + 1

IsIn(k, from, to) == ~Less(k, from) /\ Less(k, to)
Between(writes, from, to) == {w \in writes : IsIn(w.key, from, to)}
KeysOf(writes) == {w.key : w \in writes}
Min(keys) == CHOOSE j \in keys : \A k \in keys : ~Less(k, j)
Max(keys) == CHOOSE j \in keys : \A k \in keys : ~Less(j, k)

\* The end of the range in which there are at most limit of the keys.
End(keys, limit, to) ==
    LET first == {k \in keys : Cardinality({j \in keys : Less(j, k)}) < limit}
    IN  IF first = keys THEN to ELSE After(Max(first))

----------------------------------------------------------------------------
\* A value arrives: from its writer, a read repair, a hint or anti-entropy.
Store(n, w) ==
    /\ w \notin values[n] \cup replaced[n]
    /\ values' = [values EXCEPT ![n] = @ \cup {w}]
    /\ entries' = [entries EXCEPT ![n] = @ \cup {w.key}]
    /\ UNCHANGED <<replaced, clientVars>>

\* A later write of k arrives, which replaces the writes in old.
Replace(n, k, old) ==
    /\ KeysOf(old) \subseteq {k}
    /\ values' = [values EXCEPT ![n] = @ \ old]
    /\ replaced' = [replaced EXCEPT ![n] = @ \cup old]
    /\ entries' = [entries EXCEPT ![n] = @ \cup {k}]
    /\ UNCHANGED clientVars

\* A tombstone is collected. The floor still covers the replaced writes.
Collect(n, k) ==
    /\ k \in entries[n] \ KeysOf(values[n])
    /\ entries' = [entries EXCEPT ![n] = @ \ {k}]
    /\ UNCHANGED <<values, replaced, clientVars>>

----------------------------------------------------------------------------
\* The writes that a write quorum has in the sets known[n].
Durable(known) == {w \in UNION {known[n] : n \in Replica} :
    Cardinality({n \in Replica : w \in known[n]}) >= WriteQuorum}

Begin(c, q) ==
    /\ query[c] = None
    /\ query' = [query EXCEPT ![c] = q]
    /\ expected' = [expected EXCEPT ![c] =
        [seen |-> Durable([n \in Replica |-> values[n] \cup replaced[n]]),
         replaced |-> Durable(replaced)]]
    /\ UNCHANGED <<replicaVars, pages>>

\* A page or a result may end early, for example at a limit on its bytes.
Shortened(q, keys) == {q} \cup
    {[q EXCEPT !.limit = n] : n \in {m \in 1..Cardinality(keys) : m < q.limit}}

\* A page is complete for the keys before its end.
PageOf(n, q) ==
    LET end == End({k \in entries[n] : IsIn(k, q.from, q.to)}, q.limit, q.to)
    IN  [replica |-> n, end |-> end,
         values |-> Between(values[n], q.from, end),
         replaced |-> Between(replaced[n], q.from, end)]

\* A query that is sent again may get another answer.
Answer(n, c) ==
    /\ query[c] # None
    /\ \E q \in Shortened(query[c], entries[n]) :
        pages' = [pages EXCEPT ![c] = @ \cup {PageOf(n, q)}]
    /\ UNCHANGED <<replicaVars, query, expected>>

\* The sets with one page from each replica of a read quorum.
Quorums(c) == {ps \in SUBSET pages[c] :
    /\ Cardinality(ps) = ReadQuorum
    /\ Cardinality({page.replica : page \in ps}) = ReadQuorum}

Horizon(q, ps) == Min({page.end : page \in ps})

\* The keys that have a value, and where the next query begins.
Listing(q, ps) ==
    LET live == UNION {page.values : page \in ps}
                \ UNION {page.replaced : page \in ps}
        keys == KeysOf(Between(live, q.from, Horizon(q, ps)))
        next == End(keys, q.limit, Horizon(q, ps))
    IN  [keys |-> {k \in keys : Less(k, next)}, next |-> next]

Listings(c) ==
    LET keys == KeysOf(UNION {page.values : page \in pages[c]})
    IN  UNION {{Listing(q, ps) : q \in Shortened(query[c], keys)} :
               ps \in Quorums(c)}

Close(c) ==
    /\ query' = [query EXCEPT ![c] = None]
    /\ pages' = [pages EXCEPT ![c] = {}]
    /\ expected' = [expected EXCEPT ![c] = NoWrites]
    /\ UNCHANGED replicaVars

Merge(c, listing) == listing \in Listings(c) /\ Close(c)

\* The client gives up, or crashes.
GiveUp(c) == query[c] # None /\ Close(c)

Replicate == \E n \in Replica :
    \/ \E w \in Write : Store(n, w)
    \/ \E k \in Key :
        Collect(n, k) \/ \E old \in SUBSET Write : Replace(n, k, old)

Next ==
    \/ Replicate
    \/ \E c \in Client :
        \/ \E q \in Query : Begin(c, q)
        \/ \E n \in Replica : Answer(n, c)
        \/ \E listing \in Listings(c) : Merge(c, listing)
        \/ GiveUp(c)

Spec == Init /\ [][Next]_vars

FairSpec == Spec /\ \A c \in Client :
    /\ \A n \in Replica : WF_vars(Answer(n, c))
    /\ WF_vars(\E listing \in Listings(c) : Merge(c, listing))

----------------------------------------------------------------------------
\* In the range that it covers, a result has every item that a write quorum
\* had before the query, unless it is replaced by now.  It has none that a
\* write quorum knew to be deleted.
ListingInv == \A c \in Client : \A listing \in Listings(c) :
    LET gone == UNION {replaced[n] : n \in Replica}
        written == gone \cup UNION {values[n] : n \in Replica}
        Covered(writes) == KeysOf(Between(writes, query[c].from, listing.next))
    IN  /\ Covered(expected[c].seen \ gone) \subseteq listing.keys
        /\ listing.keys \subseteq Covered(written \ expected[c].replaced)

\* A scan advances with each query, even if its pages hold only tombstones.
AdvancesInv == \A c \in Client : \A listing \in Listings(c) :
    listing.next = query[c].to \/ Less(query[c].from, listing.next)

\* Every query ends.
TerminatesProp == \A c \in Client : query[c] # None ~> query[c] = None

============================================================================
