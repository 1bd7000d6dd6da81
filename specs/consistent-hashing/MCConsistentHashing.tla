------------------------ MODULE MCConsistentHashing ------------------------
(***************************************************************************)
(* The rings of the configurations MCConsistentHashing*.cfg, and their     *)
(* overrides: smaller scopes, and bugs.                                    *)
(***************************************************************************)
EXTENDS ConsistentHashingProperties

CONSTANTS A, B, C, D, E

\* A has two adjacent virtual nodes.
WalkOfTwo == <<A, A, C>>
WalkOfThree == <<A, A, B, C>>
WalkOfFour == <<A, A, B, C, D>>
WalkOfFive == <<A, A, B, C, D, E>>

\* For scopes without joins, leaves or commits.
NeverOf(n) == FALSE
NeverCommit == FALSE

\* A write has already ended, on C and D.
InitWritten ==
    /\ views = <<[old |-> First, new |-> First]>>
    /\ known = [n \in Node |-> 1]
    /\ data = [n \in Node |-> IF n \in {C, D} THEN 1 ELSE 0]
    /\ told = {[view |-> 1, node |-> n, version |-> 1] : n \in Node \cap {C, D}}
    /\ copied = [n \in Node |-> {}]

\* RefinesNewestVersion from that state on.
RefinesWrittenVersion == [][NewestVersion!Next]_(NewestVersion!vars)

\* For scopes without clients.  Nothing is written, and an old owner reports its
\* version only in a copy that a new owner has requested.
NeverStore(n, version) == FALSE
TellOnRequest(n) ==
    /\ n \in Old(known[n])
    /\ \E m \in New(known[n]) \ Old(known[n]) : known[m] >= known[n]
    /\ told' = told \cup
        {[view |-> known[n], node |-> n, version |-> data[n]]}
    /\ UNCHANGED <<views, known, data, copied>>

\* Only A comes and goes, so every change moves the key.
LeaveOfA(n) ==
    /\ n = A /\ A \in views[Last].new
    /\ Last + 2 <= MaxViews
    /\ Decide(views[Last].old, views[Last].new \ {A})

----------------------------------------------------------------------------
\* The hash of the key modulo the number of nodes.
PlacementModulo(ring) ==
    LET before(n) == Cardinality({m \in ring : Place[m] < Place[n]})
        size == Cardinality(ring)
    IN  {n \in ring : (before(n) + 5) % size < Copies}

\* Virtual nodes are counted instead of distinct nodes.
PlacementByPlace(ring) ==
    LET places == SelectSeq(Walk, LAMBDA n : n \in ring)
    IN  {places[i] : i \in 1..Copies}

\* The new owners answer at once, for themselves alone.
IsNewQuorum(nodes, i) == IsMajority(nodes, New(i))

\* The old owners answer alone until the ring has changed.
IsOldQuorum(nodes, i) == IsMajority(nodes, Old(i))

\* The commit does not wait for the copy.
HasHeard(n) == known[n] = Last

\* One old owner is asked, as if each of them had everything.
HasOneCopy(n) == known[n] = Last /\ copied[n] # {}

\* What was copied for an earlier change counts for this one.
HearKeeping(n, i) ==
    /\ i > known[n]
    /\ known' = [known EXCEPT ![n] = i]
    /\ data' = IF Owns(n, i) THEN data ELSE [data EXCEPT ![n] = 0]
    /\ UNCHANGED <<views, told, copied>>

\* Two nodes join one range.  The ring has changed for both when the first one
\* is ready.
CommitFirst ==
    /\ views[Last].old # views[Last].new
    /\ \E i \in 1..Last :
        /\ views[i].old = views[Last].old
        /\ views[i].old # views[i].new
        /\ \A n \in New(i) \ Old(i) :
            known[n] = i /\ IsMajority(copied[n], Old(i))
    /\ Decide(views[Last].new, views[Last].new)

\* Clients with an old view are answered as if it were the newest.
TellAnybody(n) ==
    /\ \E i \in 1..known[n] :
        /\ Owns(n, i)
        /\ told' = told \cup
            {[view |-> i, node |-> n, version |-> data[n]]}
    /\ UNCHANGED <<views, known, data, copied>>

============================================================================
