-------------------------------- MODULE Saga --------------------------------
(***************************************************************************)
(* A trip is booked at companies that share no database: a flight, a       *)
(* hotel, a car, and then the card is charged.  Each step is a local       *)
(* transaction of one company.  An agency (the orchestrator) asks for one  *)
(* step after the other.  Garcia-Molina and Salem, "Sagas", SIGMOD 1987;   *)
(* Richardson, "Microservices Patterns", 2018, chapter 4.                  *)
(*                                                                         *)
(* The last step of a plan is the pivot.  Until it is done the saga can    *)
(* turn back, and its steps are compensated.  Once it is done the saga     *)
(* only goes forward: each company is told to send its ticket until it     *)
(* has.                                                                    *)
(*                                                                         *)
(* There are no messages here.  The agency writes down what it asks for    *)
(* before it asks, and asks again until it is answered.  So a command may  *)
(* arrive at any time after that, or again, or never; and an answer tells  *)
(* what the company has written down.  All variables are on disk: a crash  *)
(* changes none of them.                                                   *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Item,     \* what companies sell; the money on a card is an item, too
    Stock,    \* so many there are of each
    Plan,     \* the trips that clients want: sequences of items
    Sagas     \* a bound: so many trips are begun

ASSUME \A wanted \in Plan : wanted \in Seq(Item) /\ wanted # <<>>

VARIABLES
    plan,     \* of each saga, what it wants
    phase,    \* of each saga, where the agency is
    asked,    \* of each saga, how many of its steps were asked for
    did,      \* of each step, what its company has written down
    free      \* of each item, how many are left

vars == <<plan, phase, asked, did, free>>

Saga == 1..Sagas
Phase == {"new", "forward", "back", "cancelled", "paid", "booked"}
\* "held" is the semantic lock: the step is done, and may be taken back.
\* "void" was compensated before it was done.  "conflict": see Conflict.
Mark == {"nothing", "held", "final", "refused", "conflict", "returned", "void"}

Pivot(g) == Len(plan[g])

\* How many steps have taken one of these, and are marked so.
Count(item, marks) ==
    LET Steps == UNION {{g} \X DOMAIN plan[g] : g \in Saga}
    IN  Cardinality({step \in Steps :
            /\ plan[step[1]][step[2]] = item
            /\ did[step[1]][step[2]] \in marks})

TypeOK ==
    \A g \in Saga :
        /\ plan[g] \in Plan \cup {<<>>}
        /\ phase[g] \in Phase
        /\ asked[g] \in 0..Pivot(g)
        /\ DOMAIN did[g] = DOMAIN plan[g]
        /\ \A k \in DOMAIN did[g] : did[g][k] \in Mark

Init ==
    /\ plan = [g \in Saga |-> <<>>]
    /\ phase = [g \in Saga |-> "new"]
    /\ asked = [g \in Saga |-> 0]
    /\ did = [g \in Saga |-> <<>>]
    /\ free = [item \in Item |-> Stock]

----------------------------------------------------------------------------
(***************************************************************************)
(* The agency.                                                             *)
(***************************************************************************)
Begin(g, wanted) ==
    /\ phase[g] = "new"
    /\ \A other \in 1..(g - 1) : phase[other] # "new"
    /\ plan' = [plan EXCEPT ![g] = wanted]
    /\ phase' = [phase EXCEPT ![g] = "forward"]
    /\ asked' = [asked EXCEPT ![g] = 1]
    /\ did' = [did EXCEPT ![g] = [k \in DOMAIN wanted |-> "nothing"]]
    /\ UNCHANGED free

Advance(g) ==
    /\ phase[g] = "forward"
    /\ asked[g] < Pivot(g)
    /\ did[g][asked[g]] = "held"
    /\ asked' = [asked EXCEPT ![g] = @ + 1]
    /\ UNCHANGED <<plan, phase, did, free>>

\* The pivot is done.
Decide(g) ==
    /\ phase[g] = "forward"
    /\ did[g][asked[g]] = "final"
    /\ phase' = [phase EXCEPT ![g] = "paid"]
    /\ UNCHANGED <<plan, asked, did, free>>

TurnBack(g) ==
    /\ phase[g] = "forward"
    /\ did[g][asked[g]] \in {"refused", "conflict"}
    /\ phase' = [phase EXCEPT ![g] = "back"]
    /\ UNCHANGED <<plan, asked, did, free>>

\* A timeout: nobody knows whether the step was done, or will be.  So it is
\* compensated as well.  The pivot has no compensation: it has to answer.
GiveUp(g) ==
    /\ phase[g] = "forward"
    /\ asked[g] < Pivot(g)
    /\ phase' = [phase EXCEPT ![g] = "back"]
    /\ UNCHANGED <<plan, asked, did, free>>

End(g) ==
    /\ phase[g] \in {"back", "paid"}
    /\ \A k \in 1..asked[g] : did[g][k] \notin {"nothing", "held"}
    /\ phase' = [phase EXCEPT ![g] = IF @ = "paid" THEN "booked"
                                                   ELSE "cancelled"]
    /\ UNCHANGED <<plan, asked, did, free>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The companies.                                                          *)
(***************************************************************************)
\* The command may arrive long after the saga has turned back.  If the
\* compensation was there first, the step is not "nothing" any more.
Take(g, k) ==
    /\ k \in 1..asked[g]
    /\ did[g][k] = "nothing"
    /\ free[plan[g][k]] > 0
    /\ did' = [did EXCEPT ![g][k] = IF k = Pivot(g) THEN "final" ELSE "held"]
    /\ free' = [free EXCEPT ![plan[g][k]] = @ - 1]
    /\ UNCHANGED <<plan, phase, asked>>

\* The other sagas that hold what step k of g wants.
Holders(g, k) ==
    {other \in Saga \ {g} : \E j \in DOMAIN plan[other] :
        plan[other][j] = plan[g][k] /\ did[other][j] = "held"}

\* What others hold may come back, so the step waits for it.
Refuse(g, k) ==
    /\ k \in 1..asked[g]
    /\ did[g][k] = "nothing"
    /\ free[plan[g][k]] = 0
    /\ Holders(g, k) = {}
    /\ did' = [did EXCEPT ![g][k] = "refused"]
    /\ UNCHANGED <<plan, phase, asked, free>>

\* A pivot cannot give up.  So it waits only for older sagas, and two pivots
\* never wait for each other.  Its client is not told that the item is sold.
Conflict(g, k) ==
    /\ k = asked[g] /\ k = Pivot(g)
    /\ did[g][k] = "nothing"
    /\ free[plan[g][k]] = 0
    /\ Holders(g, k) # {}
    /\ \A other \in Holders(g, k) : other > g
    /\ did' = [did EXCEPT ![g][k] = "conflict"]
    /\ UNCHANGED <<plan, phase, asked, free>>

\* The compensation.  It leaves a mark also where there is nothing to undo.
GiveBack(g, k) ==
    /\ phase[g] = "back"
    /\ k \in 1..asked[g]
    /\ \/ /\ did[g][k] = "held"
          /\ did' = [did EXCEPT ![g][k] = "returned"]
          /\ free' = [free EXCEPT ![plan[g][k]] = @ + 1]
       \/ /\ did[g][k] = "nothing"
          /\ did' = [did EXCEPT ![g][k] = "void"]
          /\ UNCHANGED free
    /\ UNCHANGED <<plan, phase, asked>>

\* The company sends its ticket, and the lock is gone.
Confirm(g, k) ==
    /\ phase[g] = "paid"
    /\ k \in 1..asked[g]
    /\ did[g][k] = "held"
    /\ did' = [did EXCEPT ![g][k] = "final"]
    /\ UNCHANGED <<plan, phase, asked, free>>

----------------------------------------------------------------------------
Next ==
    \E g \in Saga :
        \/ \E wanted \in Plan : Begin(g, wanted)
        \/ Advance(g) \/ Decide(g) \/ TurnBack(g) \/ GiveUp(g) \/ End(g)
        \/ \E k \in DOMAIN plan[g] :
            \/ Take(g, k) \/ Refuse(g, k) \/ Conflict(g, k)
            \/ GiveBack(g, k) \/ Confirm(g, k)

Spec == Init /\ [][Next]_vars

\* Commands are repeated until they are answered.
CompanyFairness ==
    \A g \in Saga :
        /\ WF_vars(\E k \in DOMAIN plan[g] :
            Take(g, k) \/ Refuse(g, k) \/ Conflict(g, k))
        /\ WF_vars(\E k \in DOMAIN plan[g] : GiveBack(g, k) \/ Confirm(g, k))

AgencyFairness ==
    \A g \in Saga :
        WF_vars(Advance(g) \/ Decide(g) \/ TurnBack(g) \/ End(g))

\* A saga that waits for ever gives up.
Patience == \A g \in Saga : WF_vars(GiveUp(g))

FairSpec == Spec /\ CompanyFairness /\ AgencyFairness /\ Patience

----------------------------------------------------------------------------
Marks(g) == {did[g][k] : k \in DOMAIN did[g]}

\* A saga that has ended took effect whole, or not at all.
AllOrNothingInv ==
    \A g \in Saga :
        /\ phase[g] = "booked" => Marks(g) = {"final"}
        /\ phase[g] = "cancelled" => Marks(g) \cap {"held", "final"} = {}

\* What is gone from the stock is what the steps have taken, once each.
ExactlyOncePerStepInv ==
    \A item \in Item : free[item] = Stock - Count(item, {"held", "final"})

\* Nothing is compensated that was not asked for ...
CompensationOnlyAfterPossibleExecInv ==
    \A g \in Saga : \A k \in DOMAIN did[g] :
        did[g][k] \in {"returned", "void"} => k <= asked[g]

\* ... or that belongs to a trip that was paid.
AfterPivotNoCompensationInv ==
    \A g \in Saga :
        "final" \in Marks(g) => Marks(g) \cap {"returned", "void"} = {}

\* Who is told of final bookings is told of trips that were paid, and who is
\* refused would have been refused whatever becomes of the others.
NoDirtyReadUnderSemanticLockInv ==
    \A g \in Saga : \A k \in 1..Pivot(g) :
        LET wanted == Cardinality({j \in 1..k : plan[g][j] = plan[g][k]})
        IN  /\ did[g][k] = "final" => did[g][Pivot(g)] = "final"
            /\ did[g][k] = "refused" =>
                Count(plan[g][k], {"final"}) + wanted > Stock

\* Also when two sagas wait for what the other one holds.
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
