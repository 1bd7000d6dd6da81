---------------------------- MODULE FairLossLink ----------------------------
(***************************************************************************)
(* A fair-loss link: the network.  It may lose, duplicate and delay a      *)
(* message, but a message that is sent infinitely often arrives.           *)
(* Cachin, Guerraoui and Rodrigues, "Introduction to Reliable and Secure   *)
(* Distributed Programming", 2011, section 2.4.                            *)
(***************************************************************************)
CONSTANT Message

VARIABLES
    wire,        \* the messages in flight
    received     \* the messages that have arrived at least once

vars == <<wire, received>>

TypeOK == wire \cup received \subseteq Message

Init ==
    /\ wire = {}
    /\ received = {}

Send(m) ==
    /\ wire' = wire \cup {m}
    /\ UNCHANGED received

\* Another copy may still be in flight.
Receive(m) ==
    /\ m \in wire
    /\ received' = received \cup {m}
    /\ UNCHANGED wire

Lose(m) ==
    /\ m \in wire
    /\ wire' = wire \ {m}
    /\ UNCHANGED received

Next == \E m \in Message : Send(m) \/ Receive(m) \/ Lose(m)

Spec == Init /\ [][Next]_vars

\* The network does not lose every copy for ever.
FairSpec == Spec /\ \A m \in Message : SF_vars(Receive(m))

----------------------------------------------------------------------------
\* Only a message in flight arrives.
NoInventionProp == [][received' \subseteq received \cup wire]_vars

\* A message that is in flight infinitely often arrives.
FairLossProp ==
    \A m \in Message : []<>(m \in wire) => <>(m \in received)

=============================================================================
