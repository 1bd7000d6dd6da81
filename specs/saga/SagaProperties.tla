--------------------------- MODULE SagaProperties ---------------------------
(***************************************************************************)
(* The properties of Saga.tla.                                             *)
(***************************************************************************)
EXTENDS Saga

Marks(g) == {did[g][k] : k \in DOMAIN did[g]}

\* A saga that has ended took effect whole, or not at all.
AllOrNothingInv ==
    \A g \in Saga :
        /\ phase[g] = "booked" => Marks(g) = {"final"}
        /\ phase[g] = "cancelled" => Marks(g) \cap {"held", "final"} = {}

\* What is gone from the stock is what the steps have taken, once each.
ExactlyOncePerStepInv ==
    \A item \in Item : free[item] = Stock - Count(item, {"held", "final"})

\* Nothing is compensated that was not requested ...
CompensationOnlyAfterPossibleExecInv ==
    \A g \in Saga : \A k \in DOMAIN did[g] :
        did[g][k] \in {"returned", "void"} => k <= asked[g]

\* ... or that belongs to a trip that was paid.
AfterPivotNoCompensationInv ==
    \A g \in Saga :
        "final" \in Marks(g) => Marks(g) \cap {"returned", "void"} = {}

\* No step is compensated while a later one holds its item, or still may.
ReverseOrderInv ==
    \A g \in Saga : \A k \in 1..asked[g] :
        InReverse(g) /\ did[g][k] \in {"returned", "void"} =>
            \A j \in (k + 1)..asked[g] : IsClosed(g, j)

\* A retriable step runs only after all earlier steps are final.
RetriableAfterPivotInv ==
    \A g \in Saga : \A k \in (Pivot(g) + 1)..Len(plan[g]) :
        did[g][k] = "final" => \A j \in 1..k : did[g][j] = "final"

\* A final step belongs to a saga whose pivot has committed, and a refused one
\* would have been refused whatever becomes of the other sagas.
NoDirtyReadUnderSemanticLockInv ==
    \A g \in Saga : \A k \in 1..Pivot(g) :
        LET wanted == Cardinality({j \in 1..k : plan[g][j] = plan[g][k]})
        IN  /\ did[g][k] = "final" => did[g][Pivot(g)] = "final"
            /\ did[g][k] = "refused" =>
                Count(plan[g][k], {"final"}) + wanted > Stock

\* Every saga ends, even if two wait for what the other one holds.
EverySagaEndsProp ==
    \A g \in Saga :
        phase[g] = "forward" ~> phase[g] \in {"booked", "cancelled"}

Steps(g, mark) == {k \in DOMAIN did[g] : did[g][k] = mark}
Fate(g) ==
    IF Steps(g, "final") # {} THEN "whole"
    ELSE IF phase[g] \in {"back", "cancelled"} THEN "nothing" ELSE "open"

SagaIsolation == INSTANCE SagaIsolation WITH
    Step    <- UNION {DOMAIN wanted : wanted \in Plan},
    fate    <- [g \in Saga |-> Fate(g)],
    pending <- [g \in Saga |-> Steps(g, "held")],
    final   <- [g \in Saga |-> Steps(g, "final")]

RefinesSagaIsolation == SagaIsolation!Spec

----------------------------------------------------------------------------
\* Expected to fail: a command arrives after its compensation ...
DebugLateCommand == \A g \in Saga : "void" \notin Marks(g)

\* ... and others see half a trip.
DebugHalfATrip == \A g \in Saga : ~({"held", "final"} \subseteq Marks(g))

=============================================================================
