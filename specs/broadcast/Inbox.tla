------------------------------- MODULE Inbox -------------------------------
(***************************************************************************)
(* Delivery to the application.  A delivered message gets the next         *)
(* position and waits in the node's durable inbox.  The application polls  *)
(* the inbox, and acknowledges the positions that it has processed, as a   *)
(* consumer of a log commits its offset.  So it gets every message at      *)
(* least once.                                                             *)
(*                                                                         *)
(* The first acknowledgement subscribes the application.  Before that, the *)
(* inbox keeps only the newest messages.                                   *)
(*                                                                         *)
(* Not modelled: which message is delivered next (CausalBroadcast.tla),    *)
(* the backpressure of a full inbox, which only delays deliveries, and the *)
(* byte limit of a reply, which leaves the rest for a later poll.          *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Node,
    MaxNumber,   \* a bound: how many messages each node broadcasts
    InboxMax     \* how many messages a node keeps without a subscriber

ASSUME InboxMax \in Nat \ {0}

VARIABLES
    log,         \* log[p]: all messages that p has delivered, in order
    inbox,       \* inbox[p]: the deliveries that p still offers
    subscribed,  \* the nodes whose application has subscribed
    acked,       \* acked[p]: the highest position that was acknowledged
    reply        \* reply[p]: the result of the last poll

vars == <<log, inbox, subscribed, acked, reply>>

Message == Node \X (1..MaxNumber)
Delivery == [position : Nat, message : Message]
Range(s) == {s[i] : i \in DOMAIN s}

TypeOK ==
    /\ log \in [Node -> Seq(Message)]
    /\ inbox \in [Node -> Seq(Delivery)]
    /\ subscribed \subseteq Node
    /\ acked \in [Node -> Nat]
    /\ reply \in [Node -> Seq(Delivery)]

Init ==
    /\ log = [p \in Node |-> <<>>]
    /\ inbox = [p \in Node |-> <<>>]
    /\ subscribed = {}
    /\ acked = [p \in Node |-> 0]
    /\ reply = [p \in Node |-> <<>>]

----------------------------------------------------------------------------
MustDrop(p) == p \notin subscribed /\ Len(inbox[p]) >= InboxMax

Deliver(p, m) ==
    /\ m \notin Range(log[p])
    /\ log' = [log EXCEPT ![p] = Append(@, m)]
    /\ inbox' = [inbox EXCEPT ![p] =
        Append(IF MustDrop(p) THEN Tail(@) ELSE @,
               [position |-> Len(log[p]) + 1, message |-> m])]
    /\ UNCHANGED <<subscribed, acked, reply>>

Acknowledge(p, n) ==
    /\ n <= Len(log[p])
    /\ inbox' = [inbox EXCEPT ![p] = SelectSeq(@, LAMBDA d : d.position > n)]
    /\ subscribed' = subscribed \cup {p}
    /\ acked' = [acked EXCEPT ![p] = IF n > @ THEN n ELSE @]
    /\ UNCHANGED <<log, reply>>

\* A poll removes nothing, because its reply may be lost in a crash.
Poll(p) ==
    /\ p \in subscribed
    /\ reply' = [reply EXCEPT ![p] = inbox[p]]
    /\ UNCHANGED <<log, inbox, subscribed, acked>>

\* The inbox and the subscription are durable.
Crash(p) == UNCHANGED vars

Next == \E p \in Node :
    \/ \E m \in Message : Deliver(p, m)
    \/ \E n \in 0..Len(log[p]) : Acknowledge(p, n)
    \/ Poll(p)
    \/ Crash(p)

Fairness == \A p \in Node : WF_vars(Poll(p))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
Positions(s) == {d.position : d \in Range(s)}

\* A reply is a part of the delivery order, without gaps.
ReplyInv ==
    \A p \in Node : \A i \in DOMAIN reply[p] :
        /\ reply[p][i].position = reply[p][1].position + i - 1
        /\ reply[p][i].message = log[p][reply[p][i].position]

\* A node without a subscriber needs bounded memory.
BoundedInv == \A p \in Node \ subscribed : Len(inbox[p]) <= InboxMax

\* A subscriber loses no message that it has not acknowledged.
AtLeastOnceProp ==
    [][\A p \in subscribed :
        \A n \in Positions(inbox[p]) \ Positions(inbox'[p]) : n <= acked'[p]
      ]_vars

\* A subscriber that keeps polling gets each message, or has acknowledged it.
PolledProp ==
    \A p \in Node, n \in 1..MaxNumber :
        p \in subscribed /\ n \in Positions(inbox[p])
            ~> n \in Positions(reply[p]) \/ n <= acked[p]

============================================================================
