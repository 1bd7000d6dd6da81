---------------------------- MODULE PerfectLink ----------------------------
(***************************************************************************)
(* A perfect link: a stubborn link with deduplication at the receiver, so  *)
(* that each message is delivered once.  Nodes may crash and recover.      *)
(* Cachin, Guerraoui and Rodrigues, 2011, section 2.4.                     *)
(*                                                                         *)
(* A message is named by its sender, an epoch and a sequence number.  The  *)
(* numbers are volatile, and begin at 1 after a crash.  The epoch is       *)
(* durable, and distinguishes new messages from old ones.                  *)
(*                                                                         *)
(* Not modelled: the network.  A sent message can arrive at any time, twice*)
(* or never.  Acknowledgements are not messages here, because they stay    *)
(* true however late they arrive.                                          *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Node,
    Text,        \* the payloads; each is sent once, so that it is unique
    MaxEpoch     \* a bound on the starts of a node

VARIABLES
    epoch,       \* how many times each node has started (on disk)
    last,        \* last[p][q]: the last number that p has used for q
    sent,        \* all messages that were ever sent
    kept,        \* the unacknowledged ones, which are retransmitted
    seen,        \* each node's deduplication table of names (on disk)
    delivered    \* each node's delivered messages, in order (on disk)

vars == <<epoch, last, sent, kept, seen, delivered>>

Message ==
    [source : Node, dest : Node, epoch : 1..MaxEpoch,
     number : 1..Cardinality(Text), text : Text]

Name(m) == [source |-> m.source, epoch |-> m.epoch, number |-> m.number]

TypeOK ==
    /\ epoch \in [Node -> 1..MaxEpoch]
    /\ last \in [Node -> [Node -> 0..Cardinality(Text)]]
    /\ kept \subseteq sent
    /\ sent \subseteq Message
    /\ \A p \in Node : seen[p] \subseteq {Name(m) : m \in sent}
    /\ delivered \in [Node -> Seq(Message)]

Init ==
    /\ epoch = [p \in Node |-> 1]
    /\ last = [p \in Node |-> [q \in Node |-> 0]]
    /\ sent = {}
    /\ kept = {}
    /\ seen = [p \in Node |-> {}]
    /\ delivered = [p \in Node |-> <<>>]

----------------------------------------------------------------------------
Send(p, q, t) ==
    LET m == [source |-> p, dest |-> q, epoch |-> epoch[p],
              number |-> last[p][q] + 1, text |-> t]
    IN  /\ p # q
        /\ \A other \in sent : other.text # t
        /\ last' = [last EXCEPT ![p][q] = @ + 1]
        /\ sent' = sent \cup {m}
        /\ kept' = kept \cup {m}
        /\ UNCHANGED <<epoch, seen, delivered>>

\* A message of an old epoch may have been delivered, so it is dropped.
IsNew(m) ==
    /\ Name(m) \notin seen[m.dest]
    /\ \A name \in seen[m.dest] :
           name.source = m.source => name.epoch <= m.epoch

\* The message and its name are written in one step, or neither is.  Names
\* of older epochs are not needed any more.
Accept(m) ==
    /\ IsNew(m)
    /\ delivered' = [delivered EXCEPT ![m.dest] = Append(@, m)]
    /\ seen' = [seen EXCEPT ![m.dest] = {Name(m)} \cup
           {name \in @ : name.source = m.source => name.epoch = m.epoch}]
    /\ UNCHANGED <<epoch, last, sent, kept>>

Deliver(m) == m \in sent /\ Accept(m)

\* The acknowledgement may be cumulative or selective.
Forget(m) ==
    /\ m \in kept
    /\ Name(m) \in seen[m.dest]
    /\ kept' = kept \ {m}
    /\ UNCHANGED <<epoch, last, sent, seen, delivered>>

MayCrash(p) == epoch[p] < MaxEpoch

\* A crash loses the sequence numbers and the unacknowledged messages.
Restart(p) ==
    /\ MayCrash(p)
    /\ epoch' = [epoch EXCEPT ![p] = @ + 1]
    /\ last' = [last EXCEPT ![p] = [q \in Node |-> 0]]
    /\ kept' = {m \in kept : m.source # p}
    /\ UNCHANGED <<sent, seen, delivered>>

Next ==
    \/ \E p, q \in Node, t \in Text : Send(p, q, t)
    \/ \E m \in sent : Deliver(m) \/ Forget(m)
    \/ \E p \in Node : Restart(p)

Spec == Init /\ [][Next]_vars

\* The stubborn link retransmits, and every copy is acknowledged.
Fairness == /\ WF_vars(\E m \in kept : Deliver(m))
            /\ WF_vars(\E m \in kept : Forget(m))

FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
(***************************************************************************)
(* Properties.                                                             *)
(***************************************************************************)
Given(p) == {delivered[p][i] : i \in DOMAIN delivered[p]}

\* Nothing is delivered that was not sent.
NoCreationInv == \A p \in Node : Given(p) \subseteq sent

\* Nothing is delivered twice, also after a crash.
NoDuplicationInv ==
    \A p \in Node : Cardinality(Given(p)) = Len(delivered[p])

\* No two messages for one node have the same name.
NewNamesInv ==
    \A m, other \in sent :
        m.dest = other.dest /\ Name(m) = Name(other) => m = other

\* A message is retransmitted until it is delivered, or its sender crashes.
KeptInv ==
    \A m \in sent :
        m \in kept \/ m \in Given(m.dest) \/ m.epoch < epoch[m.source]

\* A delivery is never undone.
DeliveredGrowsProp ==
    [][\A p \in Node :
        /\ Len(delivered[p]) <= Len(delivered'[p])
        /\ \A i \in DOMAIN delivered[p] : delivered'[p][i] = delivered[p][i]
      ]_vars

\* A message is delivered if its sender does not crash.
ReliableDeliveryProp ==
    \A t \in Text :
        (\E m \in sent : m.text = t) ~>
            \E m \in sent :
                /\ m.text = t
                /\ m \in Given(m.dest) \/ m.epoch < epoch[m.source]

\* Retransmission ends.
QuiescenceProp == <>[](kept = {})

----------------------------------------------------------------------------
(***************************************************************************)
(* Refinement of the stubborn link below, and of the ideal channel.        *)
(***************************************************************************)
TextsOf(messages) == {m.text : m \in messages}

Stubborn == INSTANCE StubbornLink WITH
    Message  <- Text,
    kept     <- TextsOf(kept),
    wire     <- TextsOf(sent),
    received <- TextsOf(UNION {Given(p) : p \in Node})

Ideal == INSTANCE Channel

RefinesStubbornLink == Stubborn!Spec
RefinesChannel == Ideal!Spec

\* Without crashes, every message is delivered.
RefinesFairChannel == Ideal!FairSpec

============================================================================
