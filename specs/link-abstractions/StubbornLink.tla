---------------------------- MODULE StubbornLink ----------------------------
(***************************************************************************)
(* A stubborn link: the sender retransmits each message until the layer    *)
(* above stops it.  So the message arrives, possibly more than once.       *)
(* Cachin, Guerraoui and Rodrigues, 2011, section 2.4.                     *)
(***************************************************************************)
CONSTANT Message

VARIABLES
    kept,        \* the messages that the sender retransmits
    wire,        \* as in FairLossLink
    received     \* as in FairLossLink

vars == <<kept, wire, received>>

\* The link below.
FairLoss == INSTANCE FairLossLink

TypeOK ==
    /\ kept \subseteq Message
    /\ FairLoss!TypeOK

Init ==
    /\ kept = {}
    /\ FairLoss!Init

Send(m) ==
    /\ m \notin kept
    /\ kept' = kept \cup {m}
    /\ FairLoss!Send(m)

Retransmit(m) ==
    /\ m \in kept
    /\ FairLoss!Send(m)
    /\ UNCHANGED kept

\* The messages are acknowledged, or the sender has crashed.
Stop(messages) ==
    /\ kept' = kept \ messages
    /\ UNCHANGED <<wire, received>>

Receive(m) == FairLoss!Receive(m) /\ UNCHANGED kept
Lose(m) == FairLoss!Lose(m) /\ UNCHANGED kept

Next ==
    \/ \E m \in Message : Send(m) \/ Retransmit(m) \/ Receive(m) \/ Lose(m)
    \/ \E messages \in SUBSET kept : Stop(messages)

Fairness ==
    \A m \in Message : WF_vars(Retransmit(m)) /\ SF_vars(Receive(m))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
\* A message that is never stopped arrives.
StubbornDeliveryProp ==
    \A m \in Message : m \in kept ~> m \in received \/ m \notin kept

RefinesFairLossLink == FairLoss!FairSpec

=============================================================================
