-------------------------- MODULE MCFairShareRate ---------------------------
(***************************************************************************)
(* Equal shares alone would allow senders that flood the link together, or *)
(* that leave it idle.                                                     *)
(***************************************************************************)
EXTENDS MCFairShare

\* Eventually the senders use about half of the capacity or more, and exceed it
\* by at most one packet each.
FindsRateProp ==
    <>[](Total \in ((Capacity - Senders) \div 2 + 1)..(Capacity + Senders))

\* A faulty definition: after a loss, each sender takes the largest window.
Flood == Total > Capacity /\ cwnd' = [n \in Sender |-> Capacity]
=============================================================================
