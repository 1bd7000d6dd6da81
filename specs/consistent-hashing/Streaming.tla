------------------------------ MODULE Streaming ------------------------------
(***************************************************************************)
(* How a new owner gets its data.  ConsistentHashing.tla looks at one key, *)
(* and takes a copy in one step.  In fact a node's data is cut into        *)
(* numbered pieces, which are streamed in batches.  The receiver keeps a   *)
(* cursor for each old node, and reports that it is ready when so few      *)
(* streams are unfinished that every key has come from a majority of its   *)
(* old owners, whichever nodes those are.                                  *)
(*                                                                         *)
(* Batches may be lost, duplicated and delayed.  All variables are durable.*)
(* Not modelled: the entries in a batch, and who decides on views.         *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Node,
    Receiver,    \* the nodes that may get data
    Pieces,      \* the number of pieces of a node's data, counted from 0
    Copies,      \* the replication factor
    MaxViews     \* a bound

VARIABLES
    known,       \* known[n]: the newest view that n has heard of
    sources,     \* sources[n]: the nodes that n streams from in that view
    cursor,      \* cursor[n][m]: the first piece of m that n lacks
    batches,     \* the batches that were sent in their receiver's view
    ready        \* the nodes that have reported ready for their view

vars == <<known, sources, cursor, batches, ready>>

TypeOK ==
    /\ known \in [Node -> 1..MaxViews]
    /\ sources \in [Node -> SUBSET Node]
    /\ cursor \in [Node -> [Node -> 0..Pieces]]
    /\ ready \subseteq Node

Init ==
    /\ known = [n \in Node |-> 1]
    /\ sources = [n \in Node |-> {}]
    /\ cursor = [n \in Node |-> [m \in Node |-> 0]]
    /\ batches = {}
    /\ ready = {}

\* A new view begins all streams again.  Older batches no longer count.
Hear(n, view, old) ==
    /\ view > known[n]
    /\ known' = [known EXCEPT ![n] = view]
    /\ sources' = [sources EXCEPT ![n] = old]
    /\ cursor' = [cursor EXCEPT ![n] = [m \in Node |-> 0]]
    /\ batches' = {batch \in batches : batch.dest # n}
    /\ ready' = ready \ {n}

\* The sender keeps no state.  It answers a request, which may be an old one.
SendCopy(m, n, from, to) ==
    /\ m \in sources[n]
    /\ from <= cursor[n][m]
    /\ from < to /\ to <= Pieces
    /\ batches' = batches \cup
        {[source |-> m, dest |-> n, from |-> from, to |-> to]}
    /\ UNCHANGED <<known, sources, cursor, ready>>

TakeCopy(batch) ==
    /\ batch \in batches
    /\ batch.from = cursor[batch.dest][batch.source]
    /\ cursor' = [cursor EXCEPT ![batch.dest][batch.source] = batch.to]
    /\ UNCHANGED <<known, sources, batches, ready>>

Unfinished(n) == {m \in sources[n] : cursor[n][m] < Pieces}

Ready(n) ==
    /\ 2 * Cardinality(Unfinished(n)) < Copies
    /\ ready' = ready \cup {n}
    /\ UNCHANGED <<known, sources, cursor, batches>>

Next ==
    \/ \E n \in Receiver :
        \/ \E view \in 1..MaxViews, old \in SUBSET (Node \ {n}) :
            Hear(n, view, old)
        \/ \E m \in Node, from, to \in 0..Pieces : SendCopy(m, n, from, to)
        \/ Ready(n)
    \/ \E batch \in batches : TakeCopy(batch)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* Whichever old nodes own a key, a ready node has streamed from most of them.
MajorityStreamedInv ==
    \A n \in ready : \A owners \in SUBSET sources[n] :
        Cardinality(owners) = Copies =>
            2 * Cardinality(owners \ Unfinished(n)) > Copies

\* Every piece in front of a cursor was in a batch of this view.
NoGapInv ==
    \A n \in Node : \A m \in sources[n] : \A piece \in 1..cursor[n][m] :
        \E batch \in batches :
            /\ batch.source = m /\ batch.dest = n
            /\ batch.from < piece /\ piece <= batch.to

============================================================================
