---------------------------- MODULE AntiEntropy ----------------------------
(***************************************************************************)
(* The messages of anti-entropy, for all keys of a range.  MerkleSync.tla  *)
(* compares two trees in one step.  Here a hash travels in a message, so   *)
(* its sender may have changed by the time that it is compared.  A message *)
(* that was sent can arrive at any time, again, or never.                  *)
(*                                                                         *)
(* Hashes do not collide: a message has the entries that its hashes cover. *)
(* The hash of the root also covers the floor, the stable version vector.  *)
(*                                                                         *)
(* Not modelled: values, and which contexts a replica may store or declare *)
(* stable (Tombstones.tla).                                                *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Replica,
    Key,
    Time,      \* the values of a Lamport clock
    Digit,     \* the children of an inner node; a path is a sequence of digits
    Depth      \* the length of the path of a leaf

VARIABLES
    tree,      \* tree[n]: the entries of n, one for each key at most
    floor,     \* floor[n]: the writes that n knows all replicas to have seen
    equal,     \* equal[n]: the replicas that have had the root that n has now
    net        \* every message that was ever sent

vars == <<tree, floor, equal, net>>

Vector == [Replica -> Time]
Zero == [n \in Replica |-> 0]
IsWithin(u, v) == \A n \in Replica : u[n] <= v[n]
Join(u, v) == [n \in Replica |-> IF u[n] < v[n] THEN v[n] ELSE u[n]]

Root == <<>>
Leaf == [1..Depth -> Digit]
Entry == [key : Key, leaf : Leaf, context : Vector]
Peer(n) == Replica \ {n}

TypeOK ==
    /\ \A n \in Replica : \A entry \in tree[n] : entry \in Entry
    /\ floor \in [Replica -> Vector]
    /\ equal \in [Replica -> SUBSET Replica]
    /\ \A m \in net : m.type \in {"Compare", "Equal", "Leaf", "LeafReply"}

Init ==
    /\ tree = [n \in Replica |-> {}]
    /\ floor = [n \in Replica |-> Zero]
    /\ equal = [n \in Replica |-> Peer(n)]
    /\ net = {}

EntriesOf(n, key) == {entry \in tree[n] : entry.key = key}

Below(entries, path) ==
    {entry \in entries : SubSeq(entry.leaf, 1, Len(path)) = path}

\* The nodes in the message m whose hashes differ from those of its receiver.
Differing(m) == {path \in m.paths :
    \/ Below(m.entries, path) # Below(tree[m.dest], path)
    \/ path = Root /\ m.floor # floor[m.dest]}

Send(type, n, peer, paths) ==
    /\ net' = net \cup {[type |-> type, source |-> n, dest |-> peer,
                         paths |-> paths, floor |-> floor[n],
                         entries |-> UNION {Below(tree[n], p) : p \in paths}]}
    /\ UNCHANGED <<tree, floor, equal>>

----------------------------------------------------------------------------
\* n sends its root to a replica that may differ.
Start(n, peer) ==
    /\ peer \in Peer(n) \ equal[n]
    /\ Send("Compare", n, peer, {Root})

\* The receiver confirms an equal root, or sends the children of exactly the
\* inner nodes that differ.
Compare(m) ==
    /\ m.type = "Compare"
    /\ LET paths == Differing(m)
       IN  IF paths = {}
           THEN m.paths = {Root} /\ Send("Equal", m.dest, m.source, {Root})
           ELSE /\ \A path \in paths : Len(path) < Depth
                /\ Send("Compare", m.dest, m.source,
                        {Append(path, d) : path \in paths, d \in Digit})

\* The receiver sends the entries of a leaf that differs, and gets the other
\* side's in return.
SendLeaf(m, path) ==
    /\ Len(path) = Depth
    /\ \/ /\ m.type = "Compare" /\ path \in Differing(m)
          /\ Send("Leaf", m.dest, m.source, {path})
       \/ /\ m.type = "Leaf"
          /\ Send("LeafReply", m.dest, m.source, {path})

\* The sender has had the root that the receiver has now.
Learn(m) ==
    /\ m.paths = {Root}
    /\ Differing(m) = {}
    /\ equal' = [equal EXCEPT ![m.dest] = @ \cup {m.source}]
    /\ UNCHANGED <<tree, floor, net>>

----------------------------------------------------------------------------
\* The context of a key grows: by a write, a read repair, a hint or a leaf.
Store(n, entry) ==
    /\ entry.context # Zero
    /\ \A old \in EntriesOf(n, entry.key) :
        old.leaf = entry.leaf /\ IsWithin(old.context, entry.context)
    /\ tree' = [tree EXCEPT ![n] = (@ \ EntriesOf(n, entry.key)) \cup {entry}]
    /\ equal' = [equal EXCEPT ![n] = {}]
    /\ UNCHANGED <<floor, net>>

\* n takes over the floor of a message.  Or all others have had its root, and
\* so have seen its own writes.
RaiseFloor(n, stable) ==
    /\ stable # floor[n]
    /\ \/ \E m \in net : m.dest = n /\ stable = Join(floor[n], m.floor)
       \/ /\ equal[n] = Peer(n)
          /\ stable[n] > floor[n][n]
          /\ \A peer \in Peer(n) : stable[peer] = floor[n][peer]
    /\ floor' = [floor EXCEPT ![n] = stable]
    /\ equal' = [equal EXCEPT ![n] = {}]
    /\ UNCHANGED <<tree, net>>

\* The entry of a deleted key is dropped once the floor covers it.
Collect(n, key) ==
    /\ EntriesOf(n, key) # {}
    /\ \A entry \in EntriesOf(n, key) : IsWithin(entry.context, floor[n])
    /\ tree' = [tree EXCEPT ![n] = @ \ EntriesOf(n, key)]
    /\ equal' = [equal EXCEPT ![n] = {}]
    /\ UNCHANGED <<floor, net>>

\* The results of comparisons are not on disk.  All have had the empty root.
Crash(n) ==
    /\ equal' = [equal EXCEPT ![n] =
        IF tree[n] = {} /\ floor[n] = Zero THEN Peer(n) ELSE {}]
    /\ UNCHANGED <<tree, floor, net>>

Next ==
    \/ \E m \in net :
        Compare(m) \/ Learn(m) \/ \E path \in m.paths : SendLeaf(m, path)
    \/ \E n \in Replica :
        \/ \E peer \in Replica : Start(n, peer)
        \/ \E entry \in Entry : Store(n, entry)
        \/ \E stable \in Vector : RaiseFloor(n, stable)
        \/ \E key \in Key : Collect(n, key)
        \/ Crash(n)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* A replica that has had the same root as n has seen all that n has, however
\* old the message that said so.
MerkleSoundInv ==
    \A n \in Replica : \A peer \in equal[n], entry \in tree[n] :
        \/ IsWithin(entry.context, floor[peer])
        \/ \E theirs \in EntriesOf(peer, entry.key) :
            IsWithin(entry.context, Join(theirs.context, floor[peer]))

============================================================================
