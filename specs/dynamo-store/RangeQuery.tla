---------------------------- MODULE RangeQuery -----------------------------
(***************************************************************************)
(* A range query over quorums.  Each replica answers with a page: its      *)
(* first Limit entries from some sort key on, tombstones included.  The    *)
(* coordinator merges the pages of a read quorum, and the client repeats   *)
(* the query from where the result ended.                                  *)
(*                                                                         *)
(* A truncated page says nothing about later keys.  For those, the other   *)
(* replicas are no quorum, and may all be stale.  So the result ends with  *)
(* the shortest truncated page.  Cassandra calls the problem a short read. *)
(*                                                                         *)
(* Each key is written once and deleted once, before the scan begins.      *)
(* Siblings, concurrent operations and read repair are in                  *)
(* DynamoQuorum.tla, which describes a single item.                        *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Replica,
    MaxKey,        \* the sort keys are 1..MaxKey
    Limit,         \* the size of a page
    ReadQuorum,
    WriteQuorum

ASSUME ReadQuorum + WriteQuorum > Cardinality(Replica) /\ Limit > 0

VARIABLES
    store,         \* store[n][k]: the version of k at the replica n
    from,          \* the first key of the current query; 0 before the scan
    answered,      \* the replicas that have answered it
    listed         \* the keys that the scan has returned

vars == <<store, from, answered, listed>>

Key == 1..MaxKey
Absent == 0
Value == 1
Tombstone == 2

TypeOK ==
    /\ store \in [Replica -> [Key -> Absent..Tombstone]]
    /\ from \in 0..MaxKey + 1
    /\ answered \subseteq Replica
    /\ listed \subseteq Key

Init ==
    /\ store = [n \in Replica |-> [k \in Key |-> Absent]]
    /\ from = 0
    /\ answered = {}
    /\ listed = {}

Max(numbers) == CHOOSE x \in numbers : \A y \in numbers : y <= x
Min(numbers) == CHOOSE x \in numbers : \A y \in numbers : x <= y
First(keys) == {k \in keys : Cardinality({j \in keys : j < k}) < Limit}
Latest(k) == Max({store[n][k] : n \in Replica})

----------------------------------------------------------------------------
\* A put, or the delete after it, reaches a write quorum and no more.
Write(k, quorum) ==
    /\ from = 0
    /\ Latest(k) < Tombstone
    /\ Cardinality(quorum) = WriteQuorum
    /\ store' = [n \in Replica |-> IF n \in quorum
        THEN [store[n] EXCEPT ![k] = Latest(k) + 1] ELSE store[n]]
    /\ UNCHANGED <<from, answered, listed>>

Begin ==
    /\ from = 0
    /\ from' = 1
    /\ UNCHANGED <<store, answered, listed>>

Answer(n) ==
    /\ from \in Key
    /\ Cardinality(answered) < ReadQuorum
    /\ answered' = answered \cup {n}
    /\ UNCHANGED <<store, from, listed>>

Entries(n) == {k \in from..MaxKey : store[n][k] # Absent}
Page(n) == First(Entries(n))

\* The last key for which this page is complete.
End(n) == IF Page(n) = Entries(n) THEN MaxKey ELSE Max(Page(n))
Horizon == Min({End(n) : n \in answered})

Merged(k) ==
    Max({IF k \in Page(n) THEN store[n][k] ELSE Absent : n \in answered})

Merge ==
    /\ Cardinality(answered) = ReadQuorum
    /\ LET live == {k \in from..Horizon : Merged(k) = Value}
           last == IF First(live) = live THEN Horizon ELSE Max(First(live))
       IN  /\ listed' = listed \cup First(live)
           /\ from' = last + 1
    /\ answered' = {}
    /\ UNCHANGED store

Scan == Begin \/ Merge \/ \E n \in Replica : Answer(n)

Next == Scan \/ \E k \in Key, quorum \in SUBSET Replica : Write(k, quorum)

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ WF_vars(Scan)

----------------------------------------------------------------------------
\* The scan has returned exactly the live items among the keys it has passed.
ListingInv == listed = {k \in Key : k < from /\ Latest(k) = Value}

\* The scan ends, even if its pages hold only tombstones.
TerminatesProp == <>(from = MaxKey + 1)

============================================================================
