------------------------------- MODULE Objects ------------------------------
(***************************************************************************)
(* The objects of Reconciler, and what a controller decides when it sees   *)
(* them.  A group is what the store has under one name: a set or None,     *)
(* and pods.  A uid is the revision that created the object.               *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Image,         \* what pods may run
    MaxReplicas,
    None

Ordinal == 0..(MaxReplicas - 1)

PodSet ==
    [uid : Nat, resourceVersion : Nat, replicas : 0..MaxReplicas,
     image : Image, deleting : BOOLEAN, generation : Nat,
     observedGeneration : Nat]

Pod == [ordinal : Ordinal, uid : Nat, owner : Nat, image : Image,
        ready : BOOLEAN]

IsGroup(g) == (g.set = None \/ g.set \in PodSet) /\ \A p \in g.pods : p \in Pod

NoGroup == [set |-> None, pods |-> {}]

VersionOf(g) == IF g.set = None THEN 0 ELSE g.set.resourceVersion

\* The ordinals that should have a pod.
Wanted(g) ==
    IF g.set = None \/ g.set.deleting THEN {} ELSE 0..(g.set.replicas - 1)

IsOwned(g, p) == g.set # None /\ p.owner = g.set.uid

\* The pod is exactly what the desired state asks for.
IsLive(g, p) ==
    IsOwned(g, p) /\ p.ordinal \in Wanted(g) /\ p.image = g.set.image

IsAvailable(g) ==
    \A i \in Wanted(g) : \E p \in g.pods : p.ordinal = i /\ p.ready

\* The actual state equals the desired state.
IsRolledOut(g) == IsAvailable(g) /\ \A p \in g.pods : IsLive(g, p)

IsStable(g) ==
    /\ IsRolledOut(g)
    /\ g.set # None =>
          ~g.set.deleting /\ g.set.observedGeneration = g.set.generation

(***************************************************************************)
(* The writes that a controller may choose from, given only the group.     *)
(***************************************************************************)
Removals(kind, pods) ==
    {[kind |-> kind, ordinal |-> p.ordinal, uid |-> p.uid] : p \in pods}

Status(g) == [kind |-> "status", observedGeneration |-> g.set.generation]

\* A pod of a bad image never becomes ready, so a rollback cannot wait for it.
Unready(pods) == {p \in pods : ~p.ready}

ManageSet(g) ==
    LET surplus == {p \in g.pods : p.ordinal \notin Wanted(g)}
        missing == Wanted(g) \ {p.ordinal : p \in g.pods}
        outdated == {p \in g.pods : p.image # g.set.image}
    IN IF surplus # {} THEN Removals("delete", surplus)
       ELSE IF g.set.deleting THEN {[kind |-> "finalize"]}
       ELSE IF missing # {}
            THEN [kind : {"create"}, image : {g.set.image}, ordinal : missing]
       ELSE IF Unready(outdated) # {} THEN Removals("evict", Unready(outdated))
       ELSE IF ~IsAvailable(g) THEN {}
       ELSE IF outdated # {} THEN Removals("evict", outdated)
       ELSE IF g.set.observedGeneration # g.set.generation THEN {Status(g)}
       ELSE {}

Orphans(g) == {p \in g.pods : ~IsOwned(g, p)}
GarbageCollect(g) == Removals("delete", Orphans(g))

Decisions(g) ==
    IF Orphans(g) # {} THEN GarbageCollect(g)
    ELSE IF g.set = None THEN {}
    ELSE ManageSet(g)

=============================================================================
