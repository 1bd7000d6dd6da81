----------------------------- MODULE MerkleSync -----------------------------
(***************************************************************************)
(* Anti-entropy: how two replicas find out where they differ without       *)
(* sending all that they have.  DeCandia et al., "Dynamo", SOSP 2007,      *)
(* section 4.7.  Each replica has a tree of hashes over its keys (Merkle,  *)
(* 1987).  Two replicas compare the roots, and then the nodes below those  *)
(* that differ.                                                            *)
(*                                                                         *)
(* A deletion leaves a tombstone, or other replicas would bring the value  *)
(* back.  The tombstone may be collected when all replicas have seen the   *)
(* deletion. A replica knows that once all others have had the same root   *)
(* as it has now.  Late copies of the value can still arrive, so it        *)
(* remembers which deletions all have seen: here a set, in the code one    *)
(* version vector for all keys.                                            *)
(*                                                                         *)
(* A key is written once and deleted once.  Siblings, and who may write,   *)
(* are in DynamoQuorum.tla.                                                *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Replica,
    Key,      \* numbers, which are the leaves of the tree in their order
    Used      \* the keys that may be written

VARIABLES
    tree,     \* tree[n][k]: what n has of the key k
    open,     \* open[n][m]: the ranges that n has yet to compare with m
    equal,    \* equal[n]: the replicas that have had the same root as n has now
    common,   \* common[n]: the deletions that n knows to be stable
    deleted   \* deleted[n]: history variable; the deletions that n has seen

vars == <<tree, open, equal, common, deleted>>

Absent == 0
Value == 1
Tombstone == 2

Range == SUBSET Key \ {{}}

TypeOK ==
    /\ tree \in [Replica -> [Key -> {Absent, Value, Tombstone}]]
    /\ open \in [Replica -> [Replica -> SUBSET Range]]
    /\ equal \in [Replica -> SUBSET Replica]
    /\ common \in [Replica -> SUBSET Used]
    /\ deleted \in [Replica -> SUBSET Used]

Init ==
    /\ tree = [n \in Replica |-> [k \in Key |-> Absent]]
    /\ open = [n \in Replica |-> [m \in Replica |-> {}]]
    /\ equal = [n \in Replica |-> {}]
    /\ common = [n \in Replica |-> {}]
    /\ deleted = [n \in Replica |-> {}]

\* Hashes do not collide: the content stands for its hash.
Hash(n, range) == [k \in range |-> tree[n][k]]

Halves(range) ==
    LET low == {k \in range :
            2 * Cardinality({j \in range : j < k}) < Cardinality(range)}
    IN  {low, range \ low}

\* Later writes win.  A key that all have seen deleted stays as it is.
Newer(n, k, content) ==
    IF k \in common[n] \/ content <= tree[n][k] THEN tree[n][k] ELSE content

Change(n, k, content) ==
    /\ tree' = [tree EXCEPT ![n][k] = content]
    /\ equal' = IF content = tree[n][k] THEN equal
                ELSE [equal EXCEPT ![n] = {}]
    /\ deleted' = IF content # Tombstone THEN deleted
                  ELSE [deleted EXCEPT ![n] = @ \cup {k}]

----------------------------------------------------------------------------
IsWritten(k) ==
    \E m \in Replica : tree[m][k] # Absent \/ k \in deleted[m]

\* The first Create of a key writes its value, the second deletes it.
Create(n, k) ==
    /\ ~IsWritten(k) \/ tree[n][k] = Value
    /\ Change(n, k, IF tree[n][k] = Value THEN Tombstone ELSE Value)
    /\ UNCHANGED <<open, common>>

\* A late copy of the value arrives: from its writer, a read repair or a hint.
Store(n, k) ==
    /\ IsWritten(k)
    /\ Newer(n, k, Value) # tree[n][k]
    /\ Change(n, k, Value)
    /\ UNCHANGED <<open, common>>

----------------------------------------------------------------------------
Start(n, m) ==
    /\ n # m
    /\ open[n][m] = {}
    /\ m \notin equal[n]
    /\ open' = [open EXCEPT ![n][m] = {Key}]
    /\ UNCHANGED <<tree, equal, common, deleted>>

\* m compares a hash of n with its own.  If they differ, the halves are next.
Compare(n, m, range) ==
    /\ range \in open[n][m]
    /\ Cardinality(range) > 1 \/ Hash(n, range) = Hash(m, range)
    /\ LET same == Hash(n, range) = Hash(m, range)
           next == IF same THEN {} ELSE Halves(range)
       IN  /\ open' = [open EXCEPT ![n][m] = (@ \ {range}) \cup next]
           /\ equal' = IF same /\ range = Key
                       THEN [equal EXCEPT ![n] = @ \cup {m}] ELSE equal
    /\ UNCHANGED <<tree, common, deleted>>

\* A leaf differs, and m gets what n has.  The other direction is up to m.
SendLeaf(n, m, k) ==
    /\ {k} \in open[n][m]
    /\ Hash(n, {k}) # Hash(m, {k})
    /\ open' = [open EXCEPT ![n][m] = @ \ {{k}}]
    /\ Change(m, k, Newer(m, k, tree[n][k]))
    /\ UNCHANGED common

----------------------------------------------------------------------------
\* All others have had the same root, so they have seen each deletion.
Learn(n) ==
    /\ equal[n] = Replica \ {n}
    /\ common' = [common EXCEPT ![n] =
        @ \cup {k \in Key : tree[n][k] = Tombstone}]
    /\ UNCHANGED <<tree, open, equal, deleted>>

\* n sends m the stable deletions: those that all replicas have seen.
ShareCommon(n, m) ==
    /\ common' = [common EXCEPT ![m] = @ \cup common[n]]
    /\ UNCHANGED <<tree, open, equal, deleted>>

\* Garbage collection of a stable tombstone.
Collect(n, k) ==
    /\ tree[n][k] = Tombstone
    /\ k \in common[n]
    /\ Change(n, k, Absent)
    /\ UNCHANGED <<open, common>>

----------------------------------------------------------------------------
Sync ==
    \/ \E n, m \in Replica :
        \/ Start(n, m) \/ ShareCommon(n, m)
        \/ \E range \in open[n][m] : Compare(n, m, range)
        \/ \E k \in Key : SendLeaf(n, m, k)
    \/ \E n \in Replica : Learn(n) \/ \E k \in Key : Collect(n, k)

Next == Sync \/ \E n \in Replica, k \in Used :
    Create(n, k) \/ Store(n, k)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* A replica that has seen a deletion does not get the value back.
NoResurrectionInv ==
    \A n \in Replica : \A k \in deleted[n] : tree[n][k] # Value

\* A replica that has had the same root as n has seen all that n has.
MerkleSoundInv ==
    \A n \in Replica : \A m \in equal[n], k \in Key :
        tree[m][k] >= tree[n][k] \/ k \in common[m]

\* A tombstone is collected only when no replica has the value any more.
CollectedInv ==
    \A n, m \in Replica : \A k \in common[n] : tree[m][k] # Value

----------------------------------------------------------------------------
Fairness == \A n, m \in Replica :
    /\ WF_vars(Start(n, m)) /\ WF_vars(ShareCommon(n, m)) /\ WF_vars(Learn(n))
    /\ WF_vars(\E range \in open[n][m] : Compare(n, m, range))
    /\ \A k \in Used : WF_vars(SendLeaf(n, m, k)) /\ WF_vars(Collect(n, k))

FairSpec == Spec /\ Fairness

\* Eventually all replicas have the same ...
ConvergeProp == <>[](\A n, m \in Replica : tree[n] = tree[m])

\* ... and all tombstones are gone.
CollectedProp == <>[](\A n \in Replica, k \in Key : tree[n][k] # Tombstone)

============================================================================
