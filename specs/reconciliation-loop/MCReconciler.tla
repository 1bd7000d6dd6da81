---------------------------- MODULE MCReconciler ----------------------------
(***************************************************************************)
(* Bounds for model checking Reconciler, and the bugs that the Broken      *)
(* configurations plant.                                                   *)
(***************************************************************************)
EXTENDS ReconcilerProperties

Follows(script, edit) == edits < Len(script) /\ edit = script[edits + 1]

\* A pod is replaced by one with another image.
Replace(edit) == Follows(<<<<"apply", 1, "a">>, <<"apply", 1, "b">>>>, edit)

\* A pod fails at any moment of a rolling update.
UpdateAndFail(edit) ==
    /\ Follows(<<<<"apply", 2, "a">>, <<"apply", 2, "b">>, <<"kill", 0>>>>,
               edit)
    /\ edits = 1 => IsAvailable(Now[CHOOSE n \in Name : TRUE]) = TRUE

\* A set is deleted in either way, and is created again.
Recreate(edit) ==
    IF edits = 1 THEN edit \in {<<"foreground">>, <<"background">>}
    ELSE edit = <<"apply", 1, "a">>

\* The pods of "b" never become ready, and the user returns to "a".
OnlyA(p) == p.image = "a"
RollBack(edit) == edit = <<"apply", 1, IF edits = 1 THEN "b" ELSE "a">>
RolledBackProp == <>[](edits = MaxEdit => \A n \in Name : IsStable(Now[n]))

NotListed == {}
Controllers == Controller

UpToThree == Revision <= 3
UpToSeven == Revision <= 7

\* Reachable: a write was decided for a set that has changed since.
DebugStaleWrite ==
    \A w \in writes : IsCurrent(w) \/ w.do.kind # "create"

-----------------------------------------------------------------------------
\* Every create has a new, generated name, so it never conflicts.
NeverTaken(w) == FALSE

\* A create trusts the cache, and overwrites the pod of that name.
Overwritten(w) == {p \in Now[w.name].pods : p.ordinal # w.do.ordinal}

\* A delete names its pod, but not the uid.
ByName(w) == {p \in Now[w.name].pods : p.ordinal = w.do.ordinal}

\* The resource version of a delete is not compared.
AnyVersionDeletes(w) ==
    w.do.kind = "delete" \/ w.version = VersionOf(Now[w.name])

\* Only the controller checks the disruption budget, in its cache.
Unchecked(w) == TRUE

\* A rollout waits for every pod, even for one that it is about to replace.
NoPods(pods) == {}

\* The status is written first, and the work is done afterwards.
StatusFirst(g) ==
    IF g.set = None THEN {}
    ELSE IF g.set.observedGeneration # g.set.generation THEN {Status(g)}
    ELSE ManageSet(g)

\* A controller acts when it gets an event, and at no other time.
OnlyOnEvent(c) ==
    /\ c \in up /\ cache[c].revision < Revision
    /\ cache' = [cache EXCEPT ![c] = CacheAt(@.revision + 1)]
    /\ LET groups == log[cache[c].revision + 1]
       IN writes' = writes \cup UNION {WritesFor(n, groups[n]) : n \in Name}
    /\ UNCHANGED <<log, edits, up, crashes>>

Never(c, n) == FALSE

=============================================================================
