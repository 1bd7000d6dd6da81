-------------------------- MODULE MetricsPipeline --------------------------
(***************************************************************************)
(* Hosts count events, and push the new counts as deltas to a collector,   *)
(* which adds them up. Delivery is at least once, and a restart resets a   *)
(* host's counters. So each delta has an ID: the host's epoch, which       *)
(* changes with every restart, and a sequence number.                      *)
(*                                                                         *)
(* One counter is modelled. A histogram has one for each bucket, and they  *)
(* are pushed, added and lost together.                                    *)
(*                                                                         *)
(* A delta that was sent may arrive at any time, repeatedly or never. The  *)
(* collector's state is durable, so its crashes change nothing here.       *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Host,
    MaxCount,    \* a bound: the events that each host counts
    MaxEpoch     \* a bound: the starts of each host

VARIABLES
    counted,     \* counted[h]: the events that h has ever counted
    open,        \* open[h]: those that it has not pushed yet
    name,        \* name[h]: the ID of its last delta; number 0 if none
    held,        \* held[h]: that delta is unacknowledged
    pieces,      \* every delta that was ever pushed
    last,        \* the collector: the ID of each host's last delta
    total        \* the collector: the sum

vars == <<counted, open, name, held, pieces, last, total>>

Name == [epoch : 0..MaxEpoch, number : 0..MaxCount]
Piece == [host : Host, name : Name, amount : 1..MaxCount]

TypeOK ==
    /\ counted \in [Host -> 0..MaxCount]
    /\ open \in [Host -> 0..MaxCount]
    /\ name \in [Host -> Name]
    /\ held \in [Host -> BOOLEAN]
    /\ pieces \subseteq Piece
    /\ last \in [Host -> Name]
    /\ total \in Nat

Init ==
    /\ counted = [h \in Host |-> 0]
    /\ open = [h \in Host |-> 0]
    /\ name = [h \in Host |-> [epoch |-> 1, number |-> 0]]
    /\ held = [h \in Host |-> FALSE]
    /\ pieces = {}
    /\ last = [h \in Host |-> [epoch |-> 0, number |-> 0]]
    /\ total = 0

----------------------------------------------------------------------------
(***************************************************************************)
(* A host.                                                                 *)
(***************************************************************************)
Count(h) ==
    /\ counted[h] < MaxCount
    /\ counted' = [counted EXCEPT ![h] = @ + 1]
    /\ open' = [open EXCEPT ![h] = @ + 1]
    /\ UNCHANGED <<name, held, pieces, last, total>>

\* Stop-and-wait, so that the collector needs only one ID for each host.
Push(h) ==
    /\ ~held[h]
    /\ open[h] > 0
    /\ name' = [name EXCEPT ![h].number = @ + 1]
    /\ pieces' = pieces \cup
        {[host |-> h, name |-> name'[h], amount |-> open[h]]}
    /\ open' = [open EXCEPT ![h] = 0]
    /\ held' = [held EXCEPT ![h] = TRUE]
    /\ UNCHANGED <<counted, last, total>>

\* The host receives the acknowledgement.
Confirm(h) ==
    /\ held[h]
    /\ last[h] = name[h]
    /\ held' = [held EXCEPT ![h] = FALSE]
    /\ UNCHANGED <<counted, open, name, pieces, last, total>>

\* A crash loses the counts in memory. A delta in flight may still arrive.
Restart(h) ==
    /\ name[h].epoch < MaxEpoch
    /\ name' = [name EXCEPT ![h] = [epoch |-> @.epoch + 1, number |-> 0]]
    /\ open' = [open EXCEPT ![h] = 0]
    /\ held' = [held EXCEPT ![h] = FALSE]
    /\ UNCHANGED <<counted, pieces, last, total>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The collector.                                                          *)
(***************************************************************************)
IsLater(one, other) ==
    \/ one.epoch > other.epoch
    \/ one.epoch = other.epoch /\ one.number > other.number

Add(piece) ==
    /\ piece \in pieces
    /\ IsLater(piece.name, last[piece.host])
    /\ last' = [last EXCEPT ![piece.host] = piece.name]
    /\ total' = total + piece.amount
    /\ UNCHANGED <<counted, open, name, held, pieces>>

----------------------------------------------------------------------------
Next ==
    \/ \E h \in Host : Count(h) \/ Push(h) \/ Confirm(h) \/ Restart(h)
    \/ \E piece \in pieces : Add(piece)

Spec == Init /\ [][Next]_vars

\* Hosts push, and retransmit until they get an acknowledgement.
Fairness ==
    \A h \in Host :
        /\ WF_vars(Push(h))
        /\ WF_vars(Confirm(h))
        /\ WF_vars(\E piece \in pieces :
            piece.host = h /\ piece.name = name[h] /\ Add(piece))

FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
(***************************************************************************)
(* Properties.                                                             *)
(***************************************************************************)
RECURSIVE Sum(_, _)
Sum(amount, Of) ==
    IF Of = {} THEN 0
    ELSE LET one == CHOOSE one \in Of : TRUE
         IN  amount[one] + Sum(amount, Of \ {one})

AmountOf(some) == Sum([piece \in some |-> piece.amount], some)

\* The acknowledged deltas: the host has pushed a later one in the same epoch,
\* or no longer retransmits this one.
Confirmed ==
    {piece \in pieces :
        \/ \E other \in pieces :
            /\ other.host = piece.host
            /\ other.name.epoch = piece.name.epoch
            /\ other.name.number > piece.name.number
        \/ name[piece.host] = piece.name /\ ~held[piece.host]}

\* Every acknowledged event is in the total.
ConservationOfCountsInv == AmountOf(Confirmed) <= total

\* No event is counted twice.
NoDoubleCountInv == total <= Sum(counted, Host)

\* As long as no host restarts, all that was counted gets into the total.
AllCountedProp == <>[](total = Sum(counted, Host))

Tally == INSTANCE Tally WITH
    waiting <- Sum(open, Host) + AmountOf(
        {piece \in pieces : IsLater(piece.name, last[piece.host])})

RefinesTally == Tally!Spec

----------------------------------------------------------------------------
\* Expected to fail: a crash can lose counts ...
DebugLost ==
    (\A h \in Host : open[h] = 0 /\ ~held[h]) => total = Sum(counted, Host)

\* ... and a delta can arrive after its host has restarted.
DebugFromBefore ==
    \A h \in Host : last[h].number > 0 => last[h].epoch = name[h].epoch

============================================================================
