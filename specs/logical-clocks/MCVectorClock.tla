--------------------------- MODULE MCVectorClock ---------------------------
(***************************************************************************)
(* For the models in MCVectorClock*.cfg: symmetry, and the bugs that the   *)
(* MCVectorClockBroken*.cfg put in place of an action.                     *)
(***************************************************************************)
EXTENDS VectorClock, TLC

Symmetric == Permutations(Process)

\* Receiving a message is not counted as an event. So two events that know of
\* the same others have the same vector.
ReceiveUncounted(p, q, n) ==
    /\ Len(vector[p]) < MaxEvents
    /\ n <= Len(vector[q])
    /\ vector' = [vector EXCEPT ![p] = Append(@,
            [r \in Process |-> Max(VectorOf(p)[r], vector[q][n][r])])]
    /\ time' = [time EXCEPT ![p] =
            Append(@, Max(TimeOf(p), time[q][n]) + 1)]
    /\ past' = [past EXCEPT ![p] = Append(@,
            PastOf(p) \cup past[q][n] \cup {<<p, Len(vector[p]) + 1>>})]

\* p restarts with an old vector, and reuses its numbers.
ReuseVector(p) ==
    /\ Len(vector[p]) < MaxEvents
    /\ vector' = [vector EXCEPT ![p] =
            Append(@, [q \in Process |-> IF q = p THEN 1 ELSE 0])]
    /\ time' = [time EXCEPT ![p] = Append(@, TimeOf(p) + 1)]
    /\ past' = [past EXCEPT ![p] =
            Append(@, PastOf(p) \cup {<<p, Len(vector[p]) + 1>>})]

============================================================================
