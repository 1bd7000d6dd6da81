------------------------- MODULE MCMetricsPipeline -------------------------
(***************************************************************************)
(* Symmetry, and the faulty definitions that the                           *)
(* MCMetricsPipelineBroken*.cfg substitute.                                *)
(***************************************************************************)
EXTENDS MetricsPipeline, TLC

Symmetric == Permutations(Host)

----------------------------------------------------------------------------
\* The collector does not deduplicate.
AddAgain(piece) ==
    /\ piece \in pieces
    /\ last' = [last EXCEPT ![piece.host] = piece.name]
    /\ total' = total + piece.amount
    /\ UNCHANGED <<counted, open, name, held, pieces>>

\* The collector ignores epochs, so it takes the first deltas of a restarted
\* host for duplicates.
IsLaterByNumber(one, other) == one.number > other.number
ConfirmByNumber(h) ==
    /\ held[h]
    /\ last[h].number >= name[h].number
    /\ held' = [held EXCEPT ![h] = FALSE]
    /\ UNCHANGED <<counted, open, name, pieces, last, total>>

\* The collector acknowledges a delta that is not durable, and crashes.
ConfirmTooSoon(h) ==
    /\ held[h]
    /\ held' = [held EXCEPT ![h] = FALSE]
    /\ UNCHANGED <<counted, open, name, pieces, last, total>>

\* A retransmission gets a new sequence number.
PushAnew(h) ==
    /\ open[h] > 0
    /\ name[h].number < MaxCount
    /\ name' = [name EXCEPT ![h].number = @ + 1]
    /\ pieces' = pieces \cup
        {[host |-> h, name |-> name'[h], amount |-> open[h]]}
    /\ held' = [held EXCEPT ![h] = TRUE]
    /\ UNCHANGED <<counted, open, last, total>>

============================================================================
