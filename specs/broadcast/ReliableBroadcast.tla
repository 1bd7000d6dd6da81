------------------------- MODULE ReliableBroadcast -------------------------
(***************************************************************************)
(* A broadcast is sent as one copy for each receiver, and the sender may   *)
(* die between two copies.  The three kinds differ in what then becomes of *)
(* the message.                                                            *)
(* Cachin, Guerraoui and Rodrigues, "Introduction to Reliable and Secure   *)
(* Distributed Programming", 2011, chapter 3.                              *)
(*                                                                         *)
(*   "best effort"  Only the sender passes the message on.                 *)
(*   "reliable"     Every node that has it passes it on.                   *)
(*   "uniform"      And no node delivers it before a majority has it.      *)
(*                                                                         *)
(* To have a message is to have it on disk. So a crash from which a node   *)
(* recovers changes nothing here; a node that never recovers is gone.      *)
(*                                                                         *)
(* Not modelled: the network.  A copy may be lost any number of times, but *)
(* it is sent again until it has arrived; and it may be in flight when its *)
(* sender is gone.  How a node learns who has a message is not modelled    *)
(* either: what is on a disk stays there, so a late report is true.        *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Node,
    Number,      \* the messages of a node have numbers
    Kind,        \* one of the three
    MaxGone      \* a bound: how many nodes fail permanently

ASSUME Kind \in {"best effort", "reliable", "uniform"}

VARIABLES
    held,        \* for each node, the messages that it has
    delivered,   \* for each node, the messages that it has delivered
    gone         \* the nodes that have failed permanently

vars == <<held, delivered, gone>>

Message == Node \X Number
Origin(m) == m[1]

TypeOK ==
    /\ held \in [Node -> SUBSET Message]
    /\ delivered \in [Node -> SUBSET Message]
    /\ gone \subseteq Node

Init ==
    /\ held = [p \in Node |-> {}]
    /\ delivered = [p \in Node |-> {}]
    /\ gone = {}

----------------------------------------------------------------------------
Broadcast(m) ==
    /\ Origin(m) \notin gone
    /\ m \notin held[Origin(m)]
    /\ held' = [held EXCEPT ![Origin(m)] = @ \cup {m}]
    /\ UNCHANGED <<delivered, gone>>

\* A copy from q, which may be gone by now.
Receive(p, q, m) ==
    /\ p \notin gone
    /\ m \in held[q] \ held[p]
    /\ Kind = "best effort" => q = Origin(m)
    /\ held' = [held EXCEPT ![p] = @ \cup {m}]
    /\ UNCHANGED <<delivered, gone>>

Holders(m) == {p \in Node : m \in held[p]}
IsMajority(nodes) == 2 * Cardinality(nodes) > Cardinality(Node)

Deliver(p, m) ==
    /\ p \notin gone
    /\ m \in held[p] \ delivered[p]
    /\ Kind = "uniform" => IsMajority(Holders(m))
    /\ delivered' = [delivered EXCEPT ![p] = @ \cup {m}]
    /\ UNCHANGED <<held, gone>>

Remove(p) ==
    /\ p \notin gone
    /\ Cardinality(gone) < MaxGone
    /\ gone' = gone \cup {p}
    /\ UNCHANGED <<held, delivered>>

Next ==
    \/ \E m \in Message : Broadcast(m)
    \/ \E p, q \in Node, m \in Message : Receive(p, q, m)
    \/ \E p \in Node, m \in Message : Deliver(p, m)
    \/ \E p \in Node : Remove(p)

\* A copy is sent again as long as its sender is there.
Fairness ==
    /\ \A p, q \in Node, m \in Message :
        WF_vars(q \notin gone /\ Receive(p, q, m))
    /\ \A p \in Node, m \in Message : WF_vars(Deliver(p, m))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
(***************************************************************************)
(* Properties.  A node is correct if it is never gone.                     *)
(***************************************************************************)
\* Nothing is delivered that was not broadcast.
NoCreationInv ==
    \A p \in Node : \A m \in delivered[p] : m \in held[Origin(m)]

\* A message that was delivered anywhere is on the disk of a remaining node.
SurvivesInv ==
    \A p \in Node : \A m \in delivered[p] : Holders(m) \ gone # {}

Reaches(m, q) == m \in delivered[q] \/ q \in gone

\* If a correct node broadcasts a message, every correct node delivers it.
ValidityProp ==
    \A m \in Message, q \in Node :
        m \in held[Origin(m)] ~> Reaches(m, q) \/ Origin(m) \in gone

\* If a correct node delivers a message, every correct node delivers it.
AgreementProp ==
    \A m \in Message, p, q \in Node :
        m \in delivered[p] ~> Reaches(m, q) \/ p \in gone

\* If any node delivers a message, every correct node delivers it, also if the
\* first node is gone a moment later.
UniformAgreementProp ==
    \A m \in Message, p, q \in Node : m \in delivered[p] ~> Reaches(m, q)

============================================================================
