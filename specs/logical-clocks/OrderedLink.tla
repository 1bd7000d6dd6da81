----------------------------- MODULE OrderedLink -----------------------------
(***************************************************************************)
(* LamportMutex.tla assumes reliable FIFO channels.  This is one of them,  *)
(* over a network that loses, duplicates and reorders.  Messages are       *)
(* numbered and retransmitted until a cumulative acknowledgement covers    *)
(* them.  The receiver takes them in order, and holds those that arrive    *)
(* early in a reorder buffer.  Any message that was sent may arrive at any *)
(* time.                                                                   *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    ReorderMax,  \* how far ahead of the next message one may be buffered
    MaxSent      \* a bound: how many messages are sent

VARIABLES
    sent,    \* how many messages were sent; durable
    acked,   \* how many the sender no longer retransmits
    buffer,  \* the messages that have arrived, and are not delivered yet
    taken    \* how many the receiver has delivered; durable

vars == <<sent, acked, buffer, taken>>

TypeOK ==
    /\ sent \in 0..MaxSent
    /\ acked \in 0..sent
    /\ buffer \subseteq (taken + 1)..(taken + 1 + ReorderMax)
    /\ taken \in 0..sent

Init == sent = 0 /\ acked = 0 /\ buffer = {} /\ taken = 0

Send ==
    /\ sent < MaxSent
    /\ sent' = sent + 1
    /\ UNCHANGED <<acked, buffer, taken>>

Arrive(n) ==
    /\ n <= sent
    /\ buffer' = buffer \cup ({n} \cap (taken + 1)..(taken + 1 + ReorderMax))
    /\ UNCHANGED <<sent, acked, taken>>

Deliver ==
    /\ taken + 1 \in buffer
    /\ taken' = taken + 1
    /\ buffer' = buffer \ {taken + 1}
    /\ UNCHANGED <<sent, acked>>

\* The buffer is volatile, so only delivered messages may be acknowledged.
MayAcknowledge(n) == n <= taken

Acknowledge(n) ==
    /\ MayAcknowledge(n)
    /\ acked' = IF n > acked THEN n ELSE acked
    /\ UNCHANGED <<sent, buffer, taken>>

\* The sender forgets the acknowledgements after the nth.
CrashSender(n) == n <= acked /\ acked' = n /\ UNCHANGED <<sent, buffer, taken>>

CrashReceiver == buffer' = {} /\ UNCHANGED <<sent, acked, taken>>

Next ==
    \/ Send \/ Deliver \/ \E n \in 0..sent : Arrive(n) \/ Acknowledge(n)
    \/ CrashReceiver \/ \E n \in 0..sent : CrashSender(n)

\* The sender retransmits what is not acknowledged.  Strong fairness, since a
\* crash may empty the buffer.
Fairness == WF_vars(acked <= taken /\ Arrive(taken + 1)) /\ SF_vars(Deliver)

Spec == Init /\ [][Next]_vars /\ Fairness

\* The sender keeps every message that the receiver may still need.
NothingLostInv == acked <= taken

\* Every message is delivered eventually.
AllDeliveredProp == <>[](taken = sent)

=============================================================================
