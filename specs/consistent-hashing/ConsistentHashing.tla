------------------------- MODULE ConsistentHashing -------------------------
(***************************************************************************)
(* A hash ring that nodes join and leave while clients read and write.     *)
(* Each key has Copies owners: the first distinct nodes clockwise from it  *)
(* (Karger et al., STOC 1997; DeCandia et al., "Dynamo", SOSP 2007). When  *)
(* the ring changes, some keys get new owners. Until those have the data,  *)
(* every read and write needs a majority of the old owners and a majority  *)
(* of the new ones.                                                        *)
(*                                                                         *)
(* This module follows one key. A larger version is a newer value.         *)
(* Messages may be lost, duplicated and delayed, so a node can receive any *)
(* view at any time. Not modelled: how a writer chooses its version, and   *)
(* the replication of the ring service. Reads have no action:              *)
(* ReadFindsAckedWriteInv considers every read that could begin now.       *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Node,
    Walk,        \* the virtual nodes clockwise from the key, each given by
                 \* the name of its node
    Copies,      \* the replication factor
    First,       \* the nodes that are on the ring at first
    MaxViews,    \* a bound
    MaxVersion   \* a bound

ASSUME {Walk[i] : i \in 1..Len(Walk)} = Node
ASSUME First \subseteq Node /\ Cardinality(First) >= Copies

VARIABLES
    views,   \* the decisions: the nodes on the old ring and on the new one
    known,   \* known[n]: the newest view that n has heard of
    data,    \* data[n]: the version that n has; 0: none
    told,    \* the versions that nodes have reported, each in a view
    copied   \* copied[n]: the old owners whose copy n has, for its view

vars == <<views, known, data, told, copied>>

Last == Len(views)
Version == 0..MaxVersion

TypeOK ==
    /\ views \in Seq([old : SUBSET Node, new : SUBSET Node])
    /\ Last \in 1..MaxViews
    /\ known \in [Node -> 1..Last]
    /\ data \in [Node -> Version]
    /\ told \subseteq [view : 1..Last, node : Node, version : Version]
    /\ copied \in [Node -> SUBSET Node]

Init ==
    /\ views = <<[old |-> First, new |-> First]>>
    /\ known = [n \in Node |-> 1]
    /\ data = [n \in Node |-> 0]
    /\ told = {}
    /\ copied = [n \in Node |-> {}]

----------------------------------------------------------------------------
(***************************************************************************)
(* The placement.  The nodes have one order of preference for each key,    *)
(* independent of the membership.                                          *)
(***************************************************************************)
Place == [n \in Node |-> CHOOSE i \in 1..Len(Walk) :
    Walk[i] = n /\ \A j \in 1..(i - 1) : Walk[j] # n]

Placement(ring) == {n \in ring :
    Cardinality({m \in ring : Place[m] < Place[n]}) < Copies}

\* As a table, since it is looked up all the time.
Owners == [ring \in SUBSET Node |-> Placement(ring)]

Old(i) == Owners[views[i].old]
New(i) == Owners[views[i].new]

IsMajority(nodes, owners) ==
    2 * Cardinality(nodes \cap owners) > Cardinality(owners)

\* Enough for a read or a write of view i.
IsQuorum(nodes, i) == IsMajority(nodes, Old(i)) /\ IsMajority(nodes, New(i))

----------------------------------------------------------------------------
(***************************************************************************)
(* The ring service.  A node that joins or leaves while the ring           *)
(* changes becomes a part of that change.                                  *)
(***************************************************************************)
Decide(old, new) ==
    /\ views' = Append(views, [old |-> old, new |-> new])
    /\ UNCHANGED <<known, data, told, copied>>

\* One more view must be left for Commit.
Join(n) ==
    /\ n \notin views[Last].new
    /\ Last + 2 <= MaxViews
    /\ Decide(views[Last].old, views[Last].new \cup {n})

\* Also removes a dead node, and aborts a join.
Leave(n) ==
    /\ n \in views[Last].new
    /\ Cardinality(views[Last].new) > Copies
    /\ Last + 2 <= MaxViews
    /\ Decide(views[Last].old, views[Last].new \ {n})

\* The copies come from a majority of the old owners.  Each of them has heard of
\* this view and answers in no older one, so every write that ended is in one of
\* the copies.
HasCopies(n) == known[n] = Last /\ IsMajority(copied[n], Old(Last))

Commit ==
    /\ views[Last].old # views[Last].new
    /\ \A n \in New(Last) \ Old(Last) : HasCopies(n)
    /\ Decide(views[Last].new, views[Last].new)

----------------------------------------------------------------------------
(***************************************************************************)
(* The nodes.  All that is here is durable, so a crash changes nothing.    *)
(***************************************************************************)
Owns(n, i) == n \in Old(i) \cup New(i)
Max(a, b) == IF a > b THEN a ELSE b

\* A node that no longer owns the key deletes it.
Hear(n, i) ==
    /\ i > known[n]
    /\ known' = [known EXCEPT ![n] = i]
    /\ data' = IF Owns(n, i) THEN data ELSE [data EXCEPT ![n] = 0]
    /\ copied' = [copied EXCEPT ![n] = {}]
    /\ UNCHANGED <<views, told>>

\* Requests name the view of the client.  A node that knows a newer one sends
\* it to the client instead of an answer.
Store(n, version) ==
    /\ Owns(n, known[n])
    /\ version > data[n]
    /\ data' = [data EXCEPT ![n] = version]
    /\ UNCHANGED <<views, known, told, copied>>

\* The answer to a read or a write, or a copy for a new owner.  Version 0
\* matters only in a copy, so only an old owner reports it.
Tell(n) ==
    /\ Owns(n, known[n])
    /\ data[n] > 0 \/ (n \in Old(known[n]) /\ New(known[n]) # Old(known[n]))
    /\ told' = told \cup
        {[view |-> known[n], node |-> n, version |-> data[n]]}
    /\ UNCHANGED <<views, known, data, copied>>

TakeCopy(n, copy) ==
    /\ copy \in told
    /\ copy.view = known[n]
    /\ copy.node \in Old(known[n])
    /\ n \in New(known[n]) \ Old(known[n])
    /\ data' = [data EXCEPT ![n] = Max(@, copy.version)]
    /\ copied' = [copied EXCEPT ![n] = @ \cup {copy.node}]
    /\ UNCHANGED <<views, known, told>>

Crash(n) == UNCHANGED vars

----------------------------------------------------------------------------
Next ==
    \/ Commit
    \/ \E n \in Node :
        \/ Join(n) \/ Leave(n) \/ Tell(n) \/ Crash(n)
        \/ \E i \in 1..Last : Hear(n, i)
        \/ \E version \in Version : Store(n, version)
        \/ \E copy \in told : TakeCopy(n, copy)

Spec == Init /\ [][Next]_vars

============================================================================
