-------------------------------- MODULE Aimd --------------------------------
(***************************************************************************)
(* Additive increase, multiplicative decrease (AIMD): a sender's window    *)
(* grows by one packet, and shrinks to half or less.  FairShare.tla shows  *)
(* that this leads to equal shares.                                        *)
(*                                                                         *)
(* After a loss or a mark, the window neither grows nor shrinks until the  *)
(* packets then in flight are acknowledged.  A timeout restarts it.        *)
(***************************************************************************)
EXTENDS Integers

CONSTANT FirstWindow

VARIABLES
    window,     \* the limit on the packets in flight
    reacting    \* a loss or mark is being recovered from

vars == <<window, reacting>>

Half(size) == IF size < 4 THEN 2 ELSE size \div 2

Init == window = FirstWindow /\ reacting = FALSE

Increase ==
    /\ ~reacting
    /\ window' = window + 1
    /\ UNCHANGED reacting

\* A sender that did not use its window may end up with less than half.
Decrease ==
    /\ ~reacting
    /\ \E size \in 1..Half(window) : size <= window /\ window' = size
    /\ reacting' = TRUE

Recover == reacting /\ reacting' = FALSE /\ UNCHANGED window

Restart == window' \in {1, FirstWindow} /\ reacting' = FALSE

Next == Increase \/ Decrease \/ Recover \/ Restart

Spec == Init /\ [][Next]_vars

=============================================================================
