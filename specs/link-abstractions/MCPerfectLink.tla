--------------------------- MODULE MCPerfectLink ---------------------------
(***************************************************************************)
(* Symmetry, and the faulty actions that MCPerfectLinkBroken*.cfg          *)
(* substitute.                                                             *)
(***************************************************************************)
EXTENDS PerfectLink, TLC

Symmetric == Permutations(Node) \cup Permutations(Text)

\* For refinement: one crash in the whole run.
FirstCrash(p) == \A q \in Node : epoch[q] = 1

----------------------------------------------------------------------------
(***************************************************************************)
(* Bugs.                                                                   *)
(***************************************************************************)

\* The deduplication table is volatile.
RestartWithoutMemory(p) ==
    /\ MayCrash(p)
    /\ epoch' = [epoch EXCEPT ![p] = @ + 1]
    /\ last' = [last EXCEPT ![p] = [q \in Node |-> 0]]
    /\ kept' = {m \in kept : m.source # p}
    /\ seen' = [seen EXCEPT ![p] = {}]
    /\ UNCHANGED <<sent, delivered>>

\* The numbers restart, and the epoch stays.
RestartInSameEpoch(p) ==
    /\ last' = [last EXCEPT ![p] = [q \in Node |-> 0]]
    /\ kept' = {m \in kept : m.source # p}
    /\ UNCHANGED <<epoch, sent, seen, delivered>>

\* The receiver acknowledges a message, and crashes before it is written.
ForgetUndelivered(m) ==
    /\ m \in kept
    /\ kept' = kept \ {m}
    /\ UNCHANGED <<epoch, last, sent, seen, delivered>>

\* The application's deliveries are volatile.
RestartWithoutDelivered(p) ==
    /\ MayCrash(p)
    /\ epoch' = [epoch EXCEPT ![p] = @ + 1]
    /\ last' = [last EXCEPT ![p] = [q \in Node |-> 0]]
    /\ kept' = {m \in kept : m.source # p}
    /\ delivered' = [delivered EXCEPT ![p] = <<>>]
    /\ UNCHANGED <<sent, seen>>

----------------------------------------------------------------------------
\* Expected to fail: messages overtake each other ...
DebugInOrder ==
    \A p \in Node : \A i, j \in DOMAIN delivered[p] :
        LET m == delivered[p][i]
            other == delivered[p][j]
        IN  m.source = other.source /\ m.epoch = other.epoch /\ i < j
                => m.number < other.number

\* ... and a message is lost when its sender crashes.
DebugNothingLost == \A m \in sent : m \in kept \/ m \in Given(m.dest)

============================================================================
