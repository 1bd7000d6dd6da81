-------------------------- MODULE CausalBroadcast --------------------------
(***************************************************************************)
(* Causal broadcast: no node delivers an answer before its question.  A    *)
(* message carries a vector clock, which counts the messages of each node  *)
(* that its sender had delivered.  A receiver delivers those first.        *)
(* Birman, Schiper and Stephenson, "Lightweight Causal and Atomic Group    *)
(* Multicast", ACM TOCS 9(3), 1991.                                        *)
(*                                                                         *)
(* The code is compared with this module.  It refines two others: messages *)
(* spread and are forgotten as in Gossip, and are delivered by all nodes   *)
(* or none as in ReliableBroadcast.  A node may receive from any other, so *)
(* this covers every choice of peers, and the reorder buffer.              *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Node,
    MaxNumber,   \* a bound: how many messages each node broadcasts
    MaxGone,     \* a bound: how many nodes fail permanently
    Quorum       \* how many nodes must have a message before it is delivered

VARIABLES
    sent,        \* for each node, the vector clocks of its messages
    have,        \* have[p][o] messages of o are at p: the first ones
    forgotten,   \* forgotten[p][o] of those are no longer kept
    delivered,   \* for each node, the messages that it has delivered, in order
    gone         \* the nodes that have failed permanently

vars == <<sent, have, forgotten, delivered, gone>>

Number == 1..MaxNumber
Message == Node \X Number
Clock == [Node -> 0..MaxNumber]

\* How many messages of o are among these.
CountOf(messages, o) ==
    Cardinality({i \in DOMAIN messages : messages[i][1] = o})

DeliveredClock(p) == [o \in Node |-> CountOf(delivered[p], o)]

TypeOK ==
    /\ sent \in [Node -> Seq(Clock)]
    /\ have \in [Node -> Clock]
    /\ forgotten \in [Node -> Clock]
    /\ delivered \in [Node -> Seq(Message)]
    /\ gone \subseteq Node

Init ==
    /\ sent = [p \in Node |-> <<>>]
    /\ have = [p \in Node |-> [o \in Node |-> 0]]
    /\ forgotten = [p \in Node |-> [o \in Node |-> 0]]
    /\ delivered = [p \in Node |-> <<>>]
    /\ gone = {}

----------------------------------------------------------------------------
Broadcast(p) ==
    /\ p \notin gone
    /\ Len(sent[p]) < MaxNumber
    /\ sent' = [sent EXCEPT ![p] = Append(@, DeliveredClock(p))]
    /\ have' = [have EXCEPT ![p][p] = @ + 1]
    /\ UNCHANGED <<forgotten, delivered, gone>>

\* p receives from any node q that still keeps the next message of o.
Receive(p, o) ==
    /\ p \notin gone
    /\ \E q \in Node : have[p][o] \in forgotten[q][o] .. have[q][o] - 1
    /\ have' = [have EXCEPT ![p][o] = @ + 1]
    /\ UNCHANGED <<sent, forgotten, delivered, gone>>

Holders(o, n) == {q \in Node : have[q][o] >= n}

\* p delivers the next message of o, once enough nodes have it and p has
\* delivered all that its sender had.
Deliver(p, o) ==
    LET n == DeliveredClock(p)[o] + 1
    IN  /\ p \notin gone
        /\ n <= have[p][o]
        /\ Cardinality(Holders(o, n)) >= Quorum
        /\ \A other \in Node : sent[o][n][other] <= DeliveredClock(p)[other]
        /\ delivered' = [delivered EXCEPT ![p] = Append(@, <<o, n>>)]
        /\ UNCHANGED <<sent, have, forgotten, gone>>

\* p forgets the oldest message of o that it keeps, when all remaining nodes
\* have it and p has delivered it.
Forget(p, o) ==
    LET n == forgotten[p][o] + 1
    IN  /\ p \notin gone
        /\ n <= DeliveredClock(p)[o]
        /\ Node \ gone \subseteq Holders(o, n)
        /\ forgotten' = [forgotten EXCEPT ![p][o] = n]
        /\ UNCHANGED <<sent, have, delivered, gone>>

Remove(p) ==
    /\ p \notin gone
    /\ Cardinality(gone) < MaxGone
    /\ gone' = gone \cup {p}
    /\ UNCHANGED <<sent, have, forgotten, delivered>>

Next ==
    \/ \E p \in Node : Broadcast(p) \/ Remove(p)
    \/ \E p, o \in Node : Receive(p, o) \/ Deliver(p, o) \/ Forget(p, o)

IsAtRemainingQuorum(p, o) ==
    Cardinality(Holders(o, DeliveredClock(p)[o] + 1) \ gone) >= Quorum

\* A node that is gone sends no copy and no acknowledgement, so progress can
\* rely only on the remaining nodes.
Fairness ==
    \A p, o \in Node :
        /\ WF_vars(Holders(o, have[p][o] + 1) \ gone # {} /\ Receive(p, o))
        /\ WF_vars(IsAtRemainingQuorum(p, o) /\ Deliver(p, o))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
(***************************************************************************)
(* Properties.                                                             *)
(***************************************************************************)
Range(messages) == {messages[i] : i \in DOMAIN messages}

\* Nothing is delivered that was not broadcast.
NoCreationInv ==
    \A p \in Node : \A m \in Range(delivered[p]) : m[2] <= Len(sent[m[1]])

\* No node delivers a message twice.
NoDuplicationInv ==
    \A p \in Node : Cardinality(Range(delivered[p])) = Len(delivered[p])

\* The messages that p had delivered before its i-th message, as a vector clock.
ClockBefore(p, i) ==
    [o \in Node |-> CountOf(SubSeq(delivered[p], 1, i - 1), o)]

\* Messages of one node are delivered in the order in which it sent them.
FifoOrderInv ==
    \A p \in Node : \A i \in DOMAIN delivered[p] :
        LET m == delivered[p][i]
        IN  m[2] = ClockBefore(p, i)[m[1]] + 1

\* A message is delivered after all that its vector clock counts.
CausalOrderInv ==
    \A p \in Node : \A i \in DOMAIN delivered[p], o \in Node :
        LET m == delivered[p][i]
        IN  sent[m[1]][m[2]][o] <= ClockBefore(p, i)[o]

\* A message that was delivered anywhere is on the disk of a remaining node.
SurvivesInv ==
    \A p \in Node : \A m \in Range(delivered[p]) :
        Holders(m[1], m[2]) \ gone # {}

\* If any node delivers a message, every node that is never gone delivers it.
UniformAgreementProp ==
    \A m \in Message, p, q \in Node :
        m \in Range(delivered[p]) ~> m \in Range(delivered[q]) \/ q \in gone

----------------------------------------------------------------------------
(***************************************************************************)
(* Refinement.                                                             *)
(***************************************************************************)
Reliable == INSTANCE ReliableBroadcast WITH
    Kind <- IF 2 * Quorum > Cardinality(Node) THEN "uniform" ELSE "reliable",
    held <- [p \in Node |-> {m \in Message : m[2] <= have[p][m[1]]}],
    delivered <- [p \in Node |-> Range(delivered[p])]

\* A partition only delays what is received.
Dissemination == INSTANCE Gossip WITH side <- {}

RefinesReliableBroadcast == Reliable!Spec
RefinesGossip == Dissemination!Spec

============================================================================
