------------------------- MODULE MCCausalBroadcast -------------------------
(***************************************************************************)
(* For the models in MCCausalBroadcast*.cfg: symmetry, and the bugs that   *)
(* the MCCausalBroadcastBroken*.cfg put in place of an action.             *)
(***************************************************************************)
EXTENDS CausalBroadcast, TLC

CONSTANT Speaker    \* the senders: the nodes that may broadcast

Symmetric == Permutations(Node \ Speaker) \cup Permutations(Speaker)

\* The actions as they are before a configuration replaces them.
Original == INSTANCE CausalBroadcast

\* Only the nodes in Speaker broadcast.
BroadcastBySender(p) == p \in Speaker /\ Original!Broadcast(p)

\* Only senders fail, which is the worst case for a message.
RemoveSender(p) == p \in Speaker /\ Original!Remove(p)

----------------------------------------------------------------------------
(***************************************************************************)
(* Bugs.                                                                   *)
(***************************************************************************)
DeliverWhere(p, o, n, isReady) ==
    /\ p \notin gone
    /\ n \in 1..have[p][o]
    /\ isReady
    /\ delivered' = [delivered EXCEPT ![p] = Append(@, <<o, n>>)]
    /\ UNCHANGED <<sent, have, forgotten, gone>>

IsPastDelivered(p, o, n, others) ==
    \A other \in others : sent[o][n][other] <= DeliveredClock(p)[other]

\* Delivery ignores the vector clock.
DeliverAtOnce(p, o) ==
    LET n == DeliveredClock(p)[o] + 1
    IN  DeliverWhere(p, o, n, Cardinality(Holders(o, n)) >= Quorum)

\* The clock is compared in all entries but that of the sender itself.
DeliverWithoutOwnEntry(p, o) ==
    \E n \in 1..have[p][o] :
        /\ <<o, n>> \notin Range(delivered[p])
        /\ DeliverWhere(p, o, n, /\ Cardinality(Holders(o, n)) >= Quorum
                                 /\ IsPastDelivered(p, o, n, Node \ {o}))

\* The sender has its own message, and delivers it before it is sent.
DeliverOwnFirst(p, o) ==
    LET n == DeliveredClock(p)[o] + 1
    IN  DeliverWhere(p, o, n,
            /\ p = o \/ Cardinality(Holders(o, n)) >= Quorum
            /\ n <= have[p][o] /\ IsPastDelivered(p, o, n, Node))

\* A node remembers which messages it has delivered only as long as it keeps
\* them.
DeliverWithoutDeduplication(p, o) ==
    \E n \in forgotten[p][o] + 1 .. have[p][o] :
        DeliverWhere(p, o, n, /\ Cardinality(Holders(o, n)) >= Quorum
                              /\ IsPastDelivered(p, o, n, Node))

\* A message is forgotten as soon as it is delivered here.
ForgetTooSoon(p, o) ==
    LET n == forgotten[p][o] + 1
    IN  /\ p \notin gone
        /\ n <= DeliveredClock(p)[o]
        /\ forgotten' = [forgotten EXCEPT ![p][o] = n]
        /\ UNCHANGED <<sent, have, delivered, gone>>

----------------------------------------------------------------------------
\* Expected to fail: an answer can be there before its question.
DebugDeliveryDelayed ==
    \A p, o \in Node :
        LET n == DeliveredClock(p)[o] + 1
        IN  n <= have[p][o] =>
                \A other \in Node \ {o} :
                    sent[o][n][other] <= have[p][other]

\* a comes before b.
Before(messages, a, b) ==
    \E i, j \in DOMAIN messages : i < j /\ messages[i] = a /\ messages[j] = b

\* Expected to fail: total order would forbid this.
DebugTwoOrders ==
    \A p, q \in Node, a, b \in Message :
        ~(Before(delivered[p], a, b) /\ Before(delivered[q], b, a))

============================================================================
