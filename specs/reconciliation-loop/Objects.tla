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

Orphans(g) == {p \in g.pods : ~IsOwned(g, p)}

\* These corrections are independent, so they may be made in any order.
ManageSet(g) ==
    LET owned == g.pods \ Orphans(g)
        surplus == {p \in owned : p.ordinal \notin Wanted(g)}
        missing == Wanted(g) \ {p.ordinal : p \in g.pods}
        outdated == {p \in owned \ surplus : p.image # g.set.image}
    IN Removals("delete", surplus)
       \cup [kind : {"create"}, image : {g.set.image}, ordinal : missing]
       \cup Removals("evict", IF IsAvailable(g) /\ owned = g.pods
                              THEN outdated ELSE Unready(outdated))
       \cup (IF ~IsRolledOut(g) \/ IsStable(g) THEN {}
             ELSE IF g.set.deleting THEN {[kind |-> "finalize"]}
             ELSE {Status(g)})

Decisions(g) ==
    Removals("delete", Orphans(g))
    \cup (IF g.set = None THEN {} ELSE ManageSet(g))

=============================================================================
