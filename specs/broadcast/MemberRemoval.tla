--------------------------- MODULE MemberRemoval ---------------------------
(***************************************************************************)
(* How a node learns that a quorum has a message, when members can be      *)
(* removed. CausalBroadcast.tla reads the disks of all nodes; a real node  *)
(* has only the reports that it has received. Every message says what its  *)
(* sender has, and what is stable: what all remaining members have. A      *)
(* receiver credits the stable messages to every node, including removed   *)
(* ones. So a node may call a message stable only if it also knows that a  *)
(* quorum has it.                                                          *)
(*                                                                         *)
(* Each node learns of a removal on its own, and the operator may be       *)
(* wrong: the two sides of a partition may remove each other.              *)
(*                                                                         *)
(* These are the messages of one origin, counted from 1.                   *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Node,
    Origin,      \* the node that broadcasts
    MaxNumber,   \* a bound: how many messages it broadcasts
    Quorum       \* how many nodes must have a message before it is delivered

VARIABLES
    known,       \* known[p][q]: how many messages p credits to q; p knows
                 \* the messages that it has itself
    removed,     \* removed[p]: the nodes that p no longer waits for
    announced,   \* the highest number that any node has announced as stable
    delivered    \* delivered[p]: how many messages p has delivered

vars == <<known, removed, announced, delivered>>

Count == 0..MaxNumber

TypeOK ==
    /\ known \in [Node -> [Node -> Count]]
    /\ removed \in [Node -> SUBSET Node]
    /\ announced \in Count
    /\ delivered \in [Node -> Count]

Init ==
    /\ known = [p \in Node |-> [q \in Node |-> 0]]
    /\ removed = [p \in Node |-> {}]
    /\ announced = 0
    /\ delivered = [p \in Node |-> 0]

Max(a, b) == IF a > b THEN a ELSE b
Have(p) == known[p][p]
Credited(p, n) == {q \in Node : known[p][q] >= n}

----------------------------------------------------------------------------
\* The origin broadcasts its next message, or another node receives it.
Hold(p) ==
    /\ Have(p) < IF p = Origin THEN MaxNumber ELSE Have(Origin)
    /\ known' = [known EXCEPT ![p] = [q \in Node |->
        IF q \in {p, Origin} THEN Max(@[q], Have(p) + 1) ELSE @[q]]]
    /\ UNCHANGED <<removed, announced, delivered>>

IsStable(p, n) ==
    /\ Node \ removed[p] \subseteq Credited(p, n)
    /\ Cardinality(Credited(p, n)) >= Quorum

\* p sends a message that calls the first n messages stable.
Announce(p, n) ==
    /\ IsStable(p, n)
    /\ announced' = Max(announced, n)
    /\ UNCHANGED <<known, removed, delivered>>

\* p receives a message from q, which may be an old one.
Learn(p, q, have, stable) ==
    /\ p # q
    /\ have <= Have(q)
    /\ stable <= announced
    /\ known' = [known EXCEPT ![p] = [r \in Node |->
        IF r = p THEN @[r] ELSE Max(@[r], IF r = q THEN have ELSE stable)]]
    /\ UNCHANGED <<removed, announced, delivered>>

\* A quorum counts all nodes that the group began with.
Deliver(p) ==
    /\ delivered[p] < Have(p)
    /\ Cardinality(Credited(p, delivered[p] + 1)) >= Quorum
    /\ delivered' = [delivered EXCEPT ![p] = @ + 1]
    /\ UNCHANGED <<known, removed, announced>>

Remove(p, q) ==
    /\ removed' = [removed EXCEPT ![p] = @ \cup {q}]
    /\ UNCHANGED <<known, announced, delivered>>

\* A crash loses the reports that p has received. The origin has all messages
\* that p has.
Crash(p) ==
    /\ known' = [known EXCEPT ![p] =
        [q \in Node |-> IF q \in {p, Origin} THEN Have(p) ELSE 0]]
    /\ UNCHANGED <<removed, announced, delivered>>

Next == \E p \in Node :
    \/ Hold(p) \/ Deliver(p) \/ Crash(p)
    \/ \E n \in Count : Announce(p, n)
    \/ \E q \in Node :
        \/ Remove(p, q)
        \/ \E have, stable \in Count : Learn(p, q, have, stable)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
IsOnQuorum(n) == Cardinality({p \in Node : Have(p) >= n}) >= Quorum

\* A node credits a message to a node that lacks it only if a quorum has it.
CreditInv ==
    \A p, q \in Node : known[p][q] <= Have(q) \/ IsOnQuorum(known[p][q])

\* Whatever was removed, a delivered message is on the disks of a quorum.
QuorumDeliveryInv == \A p \in Node : IsOnQuorum(delivered[p])

============================================================================
