--------------------------------- MODULE Rga ----------------------------------
(***************************************************************************)
(* RGA, the replicated growable array: a sequence as a tree in which each  *)
(* element is a child of the one that it was inserted after (Roh, Jeon,    *)
(* Kim and Lee, JPDC 2011; as a tree: Attiya et al., PODC 2016). It is     *)
(* read depth first, the younger of two siblings first. A deleted element  *)
(* stays as a tombstone until its deletion is causally stable (Discard).   *)
(***************************************************************************)
EXTENDS Tags

CONSTANTS Elem,     \* the elements that may be inserted
          Root      \* the predecessor of the first element

Bottom == << >>

IsTombstone(state, tag) == state[tag].deleted # {}

\* The nearest ancestors first, up to the root or a missing element.
RECURSIVE Ancestors(_, _)
Ancestors(nodes, tag) ==
  IF tag \notin DOMAIN nodes THEN {}
  ELSE {tag} \cup Ancestors(nodes, nodes[tag].parent)

Merged(a, b, tag) ==
  IF tag \notin DOMAIN a THEN b[tag] ELSE IF tag \notin DOMAIN b THEN a[tag]
  ELSE [a[tag] EXCEPT !.deleted = @ \cup b[tag].deleted]

\* An element that one side has seen and no longer stores was discarded, so it
\* is deleted everywhere. It returns as a tombstone if a remaining element
\* descends from it: a replica with an old backup may have inserted there.
Join(a, b) ==
  LET all == [t \in DOMAIN a.state \cup DOMAIN b.state |->
               Merged(a.state, b.state, t)]
      kept == {t \in DOMAIN all :
                /\ t \in DOMAIN a.state \/ t \notin a.seen
                /\ t \in DOMAIN b.state \/ t \notin b.seen}
      needed == UNION {Ancestors(all, all[t].parent) : t \in kept}
  IN  [t \in kept \cup needed |->
        IF t \in kept \/ IsTombstone(all, t) THEN all[t]
        ELSE [all[t] EXCEPT !.deleted = {t}]]

Updates(state) ==
  LET present == {t \in DOMAIN state : ~IsTombstone(state, t)}
  IN  {[type |-> "insert", after |-> p, elem |-> e] :
         p \in present \cup {Root}, e \in Elem}
      \cup {[type |-> "delete", target |-> t] : t \in present}

\* The time of an element is larger than that of each one its author saw.
Mutate(state, update, event) ==
  [state |-> IF update.type = "insert"
     THEN [t \in {event.tag} |->
            [parent |-> update.after, time |-> event.lamport,
             elem |-> update.elem, deleted |-> {}]]
     ELSE [t \in {update.target} |->
            [state[t] EXCEPT !.deleted = {event.tag}]],
   covers |-> {}]

\* Whether the parent of each element is in the tree.
IsRooted(state) ==
  \A t \in DOMAIN state : state[t].parent \in DOMAIN state \cup {Root}

\* Without the leaves of which a deletion is stable; one layer.
Discard(state, stable) ==
  LET parents == {state[t].parent : t \in DOMAIN state}
      gone == {t \in DOMAIN state \ parents :
                state[t].deleted \cap stable # {}}
  IN  [t \in DOMAIN state \ gone |-> state[t]]

Younger(state, t, u) ==
  \/ state[t].time > state[u].time
  \/ state[t].time = state[u].time /\ Less(Actor(u), Actor(t))

Children(state, tag) == {t \in DOMAIN state : state[t].parent = tag}

RECURSIVE Walk(_, _)
Walk(state, siblings) ==
  IF siblings = {} THEN << >>
  ELSE LET first == CHOOSE t \in siblings :
             \A u \in siblings \ {t} : Younger(state, t, u)
       IN  <<first>> \o Walk(state, Children(state, first))
             \o Walk(state, siblings \ {first})

\* All elements in their order, tombstones too.
Order(state) == Walk(state, Children(state, Root))

\* The visible elements, by their tags.
Value(state) ==
  SelectSeq(Order(state), LAMBDA t : ~IsTombstone(state, t))

Position(list, x) == CHOOSE i \in DOMAIN list : list[i] = x

IsIn(list, x) == \E i \in DOMAIN list : list[i] = x

\* Those that were inserted and not deleted, each after its predecessor.
Allowed(value, visible, obs) ==
  LET inserted == {t \in visible : obs[t].update.type = "insert"}
      deleted == {obs[t].update.target : t \in visible \ inserted}
  IN  /\ {value[i] : i \in DOMAIN value} = inserted \ deleted
      /\ Len(value) = Cardinality(inserted \ deleted)
      /\ \A t \in inserted \ deleted :
           LET after == obs[t].update.after
           IN  IsIn(value, after) => Position(value, after) < Position(value, t)

\* Two lists have their common elements in the same order.
Agree(list, other) ==
  \A i, j \in DOMAIN list :
    (i < j /\ IsIn(other, list[i]) /\ IsIn(other, list[j])) =>
      Position(other, list[i]) < Position(other, list[j])

=============================================================================
