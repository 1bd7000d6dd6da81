------------------------------ MODULE CatchUp ------------------------------
(***************************************************************************)
(* When the owner of a moving range fences it. The owner copies in passes: *)
(* the first has all entries, and each later one has those that were       *)
(* written during the pass before. RangeMove.tla bounds the writes. Here   *)
(* they never end, so the backlog may never become empty.                  *)
(*                                                                         *)
(* Entries are only counted. Flow control is stop-and-wait: only the       *)
(* acknowledgement of the batch at the cursor is a step.                   *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Entries,  \* a bound on the entries of the range
    Batch     \* the most entries in one message

VARIABLES
    open,     \* the range is moving, and its owner still serves it
    pass,     \* the number of entries in this pass
    cursor,   \* how many of them are acknowledged
    written,  \* the number of entries for the next pass
    stalled   \* the owner no longer expects the copy to catch up

vars == <<open, pass, cursor, written, stalled>>

TypeOK ==
    /\ open \in BOOLEAN /\ stalled \in BOOLEAN
    /\ pass \in 0..Entries /\ cursor \in 0..pass /\ written \in 0..Entries

Init ==
    open = FALSE /\ pass = 0 /\ cursor = 0 /\ written = 0 /\ stalled = FALSE

----------------------------------------------------------------------------
\* The owner hears of a move, or restarts during one.
Start(count) ==
    /\ ~open
    /\ open' = TRUE /\ pass' = count
    /\ UNCHANGED <<cursor, written, stalled>>

Write(count) ==
    /\ open /\ count > written
    /\ written' = count
    /\ UNCHANGED <<open, pass, cursor, stalled>>

\* Also when the move is given up, or the owner crashes.
Close ==
    /\ open' = FALSE /\ pass' = 0 /\ cursor' = 0 /\ written' = 0
    /\ stalled' = FALSE

\* The owner may give up on passes that shrink slowly. It must if one does not
\* shrink at all.
IsStalled(next) == stalled \/ next >= pass

\* A batch has the newest versions, so it may cover written entries too, and
\* `left' of those remain. An empty backlog fences the range at once.
Acknowledge(left) ==
    /\ open /\ left <= written /\ written <= left + Batch
    /\ IF cursor + Batch < pass
       THEN /\ cursor' = cursor + Batch /\ written' = left
            /\ UNCHANGED <<open, pass, stalled>>
       ELSE IF left = 0 THEN Close
       ELSE /\ pass' = left /\ cursor' = 0 /\ written' = 0
            /\ stalled' \in {IsStalled(left), TRUE}
            /\ UNCHANGED open

\* The rest of the pass and the written entries may be the same ones.
MayFitBatch == pass <= cursor + Batch /\ written <= Batch

\* A timer fences the range if the copy does not catch up, or is nearly done.
Fence == open /\ (stalled \/ MayFitBatch) /\ Close

Next ==
    \/ \E count \in 0..Entries :
         Start(count) \/ Write(count) \/ Acknowledge(count)
    \/ Fence \/ Close

Spec == Init /\ [][Next]_vars

\* The backlog may be too large whenever the timer fires, so only the fence of a
\* stalled copy is fair.
FairSpec ==
    /\ Spec
    /\ WF_vars(\E left \in 0..Entries : Acknowledge(left))
    /\ WF_vars(stalled /\ Fence)

----------------------------------------------------------------------------
\* However busy a range is, its copy ends with a fence.
BusyRangeMovesProp == open ~> ~open

============================================================================
