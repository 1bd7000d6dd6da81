---------------------------- MODULE TwoGenerals ----------------------------
(***************************************************************************)
(* Two generals must attack together or not at all. General 1 sends        *)
(* message 1, and each message that arrives is acknowledged by the next,   *)
(* up to message N. Any message may be lost. At dawn each general decides, *)
(* knowing only how many messages it has received.                         *)
(*                                                                         *)
(* Agreement fails for every N: the sender of the last message cannot tell *)
(* whether it arrived. NoRuleWorks extends this to every decision rule.    *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS N,    \* the number of messages in the protocol
          Lossy \* whether a message can be lost

General == {1, 2}

\* The messages that general g has after k deliveries. General 2 gets the odd
\* ones.
Received(g, k) == IF g = 2 THEN (k + 1) \div 2 ELSE k \div 2

VARIABLES delivered, \* the number of messages that have arrived
          lost,      \* the message that was lost, or 0
          decision

vars == <<delivered, lost, decision>>

TypeOK == /\ delivered \in 0..N
          /\ lost \in 0..N
          /\ decision \in [General -> {"wait", "attack", "retreat"}]

Init == /\ delivered = 0
        /\ lost = 0
        /\ decision = [g \in General |-> "wait"]

InFlight == delivered < N /\ lost = 0

Deliver == /\ InFlight
           /\ delivered' = delivered + 1
           /\ UNCHANGED <<lost, decision>>

Lose == /\ Lossy
        /\ InFlight
        /\ lost' = delivered + 1
        /\ UNCHANGED <<delivered, decision>>

\* A general attacks if it has received every message that it expects.
Dawn == /\ ~InFlight
        /\ decision' = [g \in General |->
                          IF Received(g, delivered) = Received(g, N)
                          THEN "attack" ELSE "retreat"]
        /\ UNCHANGED <<delivered, lost>>

Next == Deliver \/ Lose \/ Dawn

Spec == Init /\ [][Next]_vars

Agreement == decision[1] = decision[2]

-----------------------------------------------------------------------------
(* A rule is the set of message counts at which a general attacks. A pair  *)
(* of rules is useful if both generals attack when nothing is lost, and    *)
(* general 2 does not attack without having heard of the plan. Each        *)
(* delivery changes what only one general knows, so between 0 and N        *)
(* deliveries there is a point at which only one of them attacks.          *)

Rules(g) == SUBSET (0..Received(g, N))

Attacks(g, rule, k) == Received(g, k) \in rule

Useful(one, two) == /\ Attacks(1, one, N) /\ Attacks(2, two, N)
                    /\ ~Attacks(2, two, 0)

NoRuleWorks ==
  \A one \in Rules(1), two \in Rules(2) :
    Useful(one, two) => \E k \in 0..N : Attacks(1, one, k) # Attacks(2, two, k)

ASSUME N \in Nat \ {0} /\ NoRuleWorks
=============================================================================
