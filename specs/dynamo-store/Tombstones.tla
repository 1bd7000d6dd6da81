----------------------------- MODULE Tombstones -----------------------------
(***************************************************************************)
(* Tombstone collection for one key.  A replica knows which writes it has  *)
(* seen in two ways: from the causal context of the key's entry, and from  *)
(* its floor, the stable version vector, which covers writes that every    *)
(* replica has seen.  The entry of a deleted key is dropped once the floor *)
(* covers its context.  From then on only the floor rejects a late copy of *)
(* the deleted value, so the floor must survive a crash.                   *)
(*                                                                         *)
(* Anti-entropy compares hashes of contexts.  So contexts must converge,   *)
(* even where they differ only in writes that the floor covers.            *)
(*                                                                         *)
(* Not modelled: quorums and messages (DynamoQuorum.tla), and how a        *)
(* replica learns that a write is stable (MerkleSync.tla).  A copy of any  *)
(* state that a replica could have had may arrive at any time.             *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Replica,
    Write,     \* the writes of the key; each is made once, or never
    Delete     \* the writes that delete

VARIABLES
    replaces,  \* replaces[w]: the writes that the client of w had seen
    context,   \* context[n]: the writes that the entry at n covers; {} if none
    values,    \* values[n]: the writes whose values n returns
    floor      \* floor[n]: the writes that n knows all replicas to have seen

vars == <<replaces, context, values, floor>>

TypeOK ==
    /\ replaces \in [Write -> SUBSET Write]
    /\ context \in [Replica -> SUBSET Write]
    /\ values \in [Replica -> SUBSET (Write \ Delete)]
    /\ floor \in [Replica -> SUBSET Write]

Init ==
    /\ replaces = [w \in Write |-> {}]
    /\ context = [n \in Replica |-> {}]
    /\ values = [n \in Replica |-> {}]
    /\ floor = [n \in Replica |-> {}]

Seen(n) == context[n] \cup floor[n]
Made == UNION {Seen(n) : n \in Replica}
Stable == {w \in Made : \A n \in Replica : w \in Seen(n)}

\* A node that has seen a write has also seen those that the write replaces.
IsClosed(seen) == \A w \in seen : replaces[w] \subseteq seen

\* The values that are left after these writes.
Live(seen) == seen \ (Delete \cup UNION {replaces[w] : w \in seen})

----------------------------------------------------------------------------
\* n makes the version w, which replaces the writes in old.  A version vector
\* also covers earlier writes of n, so some collected writes may return to the
\* context.
Create(n, w, old, collected) ==
    /\ w \notin Made
    /\ old \subseteq Made /\ IsClosed(old)
    /\ collected \subseteq floor[n]
    /\ replaces' = [replaces EXCEPT ![w] = old]
    /\ context' = [context EXCEPT ![n] = @ \cup old \cup collected \cup {w}]
    /\ values' = [values EXCEPT ![n] = (@ \ old) \cup ({w} \ Delete)]
    /\ UNCHANGED floor

\* The floor stands in for the context only where the entry was dropped.
IsOld(n, copy) ==
    copy \subseteq IF context[n] = {} THEN floor[n] ELSE context[n]

\* n receives an entry with the context copy, from a node with the floor
\* stable.  A value stays unless the other side has seen it replaced.
Store(n, copy, stable) ==
    LET theirs == copy \cup stable
        Survives(w) == /\ w \in Seen(n) => w \in values[n]
                       /\ w \in theirs => w \in Live(theirs)
    IN  /\ theirs \subseteq Made /\ IsClosed(theirs)
        /\ IF IsOld(n, copy) THEN UNCHANGED <<context, values>>
           ELSE /\ context' = [context EXCEPT ![n] = @ \cup copy]
                /\ values' = [values EXCEPT ![n] =
                    {w \in @ \cup Live(theirs) : Survives(w)}]
        /\ UNCHANGED <<replaces, floor>>

RaiseFloor(n, stable) ==
    /\ stable \subseteq Stable
    /\ floor' = [floor EXCEPT ![n] = @ \cup stable]
    /\ UNCHANGED <<replaces, context, values>>

\* The entry of a deleted key is dropped.
Collect(n) ==
    /\ values[n] = {}
    /\ context[n] \subseteq floor[n]
    /\ context' = [context EXCEPT ![n] = {}]
    /\ UNCHANGED <<replaces, values, floor>>

\* The entry and the floor are on disk.
Crash(n) == UNCHANGED vars

Next == \E n \in Replica :
    \/ \E w \in Write, old \in SUBSET Made, collected \in SUBSET floor[n] :
        Create(n, w, old, collected)
    \/ \E m \in Replica : \E copy \in SUBSET Made, stable \in SUBSET floor[m] :
        Store(n, copy, stable)
    \/ \E stable \in SUBSET Stable : RaiseFloor(n, stable)
    \/ Collect(n)
    \/ Crash(n)

Fairness == \A n, m \in Replica :
    /\ WF_vars(Store(n, context[m], floor[m]))
    /\ WF_vars(RaiseFloor(n, Stable))
    /\ WF_vars(Collect(n))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
\* A replica returns exactly the values that no write it has seen replaces.
ValuesInv == \A n \in Replica : values[n] = Live(Seen(n))

\* Every replica has seen the writes in any floor.
FloorInv == \A n \in Replica : floor[n] \subseteq Stable

\* A value that a replica has seen replaced or deleted does not come back.
NoResurrectionProp ==
    [][\A n \in Replica : Seen(n) \subseteq Seen(n)']_vars

\* Eventually all contexts are equal, so anti-entropy becomes quiescent.
ContextsConvergeProp == <>[](\A n, m \in Replica : context[n] = context[m])

\* Eventually a deleted key takes no space.
CollectedProp == <>[](\A n \in Replica : values[n] = {} => context[n] = {})

============================================================================
