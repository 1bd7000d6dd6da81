------------------------------- MODULE Gossip -------------------------------
(***************************************************************************)
(* Anti-entropy: two nodes compare digests, and each sends the messages    *)
(* that the other lacks.  Demers et al., "Epidemic Algorithms for          *)
(* Replicated Database Maintenance", PODC 1987, section 1.3.  A node       *)
(* stores the messages of each origin in order and without gaps, so its    *)
(* digest is one number for each origin.                                   *)
(*                                                                         *)
(* A message that all remaining nodes have is stable, and can be           *)
(* forgotten.                                                              *)
(*                                                                         *)
(* Not modelled: digests in flight, since an old one only causes redundant *)
(* copies; and the random choice of peers. Strong fairness stands for it:  *)
(* no pair of nodes is passed over forever.                                *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Node,
    MaxNumber,   \* a bound: how many messages each node broadcasts
    MaxGone      \* a bound: how many nodes fail permanently

VARIABLES
    have,        \* the digest: have[p][o] messages of o are at p
    forgotten,   \* the first forgotten[p][o] of those are no longer kept
    gone,        \* the nodes that have failed permanently
    side         \* during a partition: the nodes on one side of it

vars == <<have, forgotten, gone, side>>

Number == 0..MaxNumber

TypeOK ==
    /\ have \in [Node -> [Node -> Number]]
    /\ forgotten \in [Node -> [Node -> Number]]
    /\ gone \cup side \subseteq Node

Init ==
    /\ have = [p \in Node |-> [o \in Node |-> 0]]
    /\ forgotten = [p \in Node |-> [o \in Node |-> 0]]
    /\ gone = {}
    /\ side = {}

----------------------------------------------------------------------------
Broadcast(p) ==
    /\ p \notin gone
    /\ have[p][p] < MaxNumber
    /\ have' = [have EXCEPT ![p][p] = @ + 1]
    /\ UNCHANGED <<forgotten, gone, side>>

\* q keeps the next message of o that p lacks.
Offers(q, p, o) == have[p][o] \in forgotten[q][o] .. have[q][o] - 1

Reaches(q, p) == (q \in side) = (p \in side)

\* The copy may be in flight when q is gone.
Receive(p, q, o) ==
    /\ p \notin gone
    /\ Reaches(q, p)
    /\ Offers(q, p, o)
    /\ have' = [have EXCEPT ![p][o] = @ + 1]
    /\ UNCHANGED <<forgotten, gone, side>>

IsStable(o, n) == \A q \in Node \ gone : have[q][o] >= n

Forget(p, o) ==
    /\ p \notin gone
    /\ forgotten[p][o] < have[p][o]
    /\ IsStable(o, forgotten[p][o] + 1)
    /\ forgotten' = [forgotten EXCEPT ![p][o] = @ + 1]
    /\ UNCHANGED <<have, gone, side>>

Remove(p) ==
    /\ p \notin gone
    /\ Cardinality(gone) < MaxGone
    /\ gone' = gone \cup {p}
    /\ UNCHANGED <<have, forgotten, side>>

Partition(nodes) ==
    /\ side = {}
    /\ side' = nodes
    /\ UNCHANGED <<have, forgotten, gone>>

Heal ==
    /\ side # {}
    /\ side' = {}
    /\ UNCHANGED <<have, forgotten, gone>>

Next ==
    \/ \E p \in Node : Broadcast(p)
    \/ \E p, q, o \in Node : Receive(p, q, o)
    \/ \E p, o \in Node : Forget(p, o)
    \/ \E p \in Node : Remove(p)
    \/ \E nodes \in SUBSET Node \ {{}, Node} : Partition(nodes)
    \/ Heal

\* Every partition heals, though another one may follow at once: a copy that
\* can arrive again and again does so at last (SF).
Fairness ==
    /\ WF_vars(Heal)
    /\ \A p, q, o \in Node : SF_vars(q \notin gone /\ Receive(p, q, o))
    /\ \A p, o \in Node : WF_vars(Forget(p, o))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
(***************************************************************************)
(* Properties.                                                             *)
(***************************************************************************)
\* A node that lacks a message that another one has can still get it: some
\* remaining node keeps it.
NothingLostInv ==
    \A p, q \in Node \ gone, o \in Node :
        have[p][o] < have[q][o] => \E r \in Node \ gone : Offers(r, p, o)

\* Eventually all remaining nodes have what one of them has.
GossipReachesAllProp ==
    \A p, q, o \in Node, n \in 1..MaxNumber :
        have[p][o] >= n ~> have[q][o] >= n \/ {p, q} \cap gone # {}

\* Eventually every node discards each message.
GarbageCollectedProp ==
    \A p, o \in Node, n \in 1..MaxNumber :
        have[p][o] >= n ~> forgotten[p][o] >= n \/ p \in gone

=============================================================================
