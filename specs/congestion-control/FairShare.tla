----------------------------- MODULE FairShare -----------------------------
(***************************************************************************)
(* Why AIMD converges to equal shares, although no sender knows the others.*)
(* Chiu and Jain, "Analysis of the Increase and Decrease Algorithms for    *)
(* Congestion Avoidance in Computer Networks", 1989.                       *)
(*                                                                         *)
(* All senders have the same RTT, and detect congestion together.  An      *)
(* increase keeps the difference of two windows, and a decrease halves it. *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Senders,    \* the number of senders
    Capacity    \* the packets that the link and its queue hold

VARIABLE cwnd

Sender == 1..Senders
Max(m, n) == IF m > n THEN m ELSE n

\* The number of packets in flight.
Total == Cardinality(UNION {{n} \X (1..cwnd[n]) : n \in Sender})

Init == cwnd \in [Sender -> 1..Capacity]

\* Each step is a round trip.
Increase ==
    /\ Total <= Capacity
    /\ cwnd' = [n \in Sender |-> cwnd[n] + 1]

Decrease ==
    /\ Total > Capacity
    /\ cwnd' = [n \in Sender |-> Max(1, cwnd[n] \div 2)]

Next == Increase \/ Decrease

Spec == Init /\ [][Next]_cwnd /\ WF_cwnd(Next)

----------------------------------------------------------------------------
\* Eventually, the windows differ by at most one packet.
FairInTheLimitProp == <>[](\A m, n \in Sender : cwnd[m] - cwnd[n] <= 1)

\* A decrease leaves half of the capacity in use.  So a queue that is as long
\* as the link keeps the link busy.
HalfIsUsedProp ==
    [][Total > Capacity => 2 * Total' + Senders > Capacity]_cwnd

============================================================================
