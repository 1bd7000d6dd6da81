-------------------------------- MODULE Saga --------------------------------
(***************************************************************************)
(* A trip is booked at companies that share no database.  Each step is a   *)
(* local transaction of one company, and an agency (the orchestrator)      *)
(* requests one step after the other.  Garcia-Molina and Salem, "Sagas",   *)
(* SIGMOD 1987; Richardson, "Microservices Patterns", 2018, chapter 4.     *)
(*                                                                         *)
(* A plan has compensatable steps, then the pivot, then retriable steps.   *)
(* Until the pivot commits, the saga can turn back and run compensating    *)
(* transactions, in reverse order or in parallel.  After it the saga only  *)
(* goes forward: the semantic locks are released, and the retriable steps  *)
(* run in order.                                                           *)
(*                                                                         *)
(* There are no messages here.  A request is durable before it is sent,    *)
(* and is repeated until it is answered, so a command may arrive at any    *)
(* later time, again, or never.  A reply tells what the company has        *)
(* committed.  All variables are durable, so a crash changes none.         *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Item,       \* what companies sell; the money on a card is an item, too
    Retriable,  \* what they issue without stock, such as tickets
    Stock,      \* the initial amount of each item
    Plan,       \* the trips: items, followed by retriable steps
    Reverse,    \* whether compensations run in reverse order
    Sagas       \* a bound: the number of sagas

ASSUME \A wanted \in Plan :
    wanted \in Seq(Item \cup Retriable) /\ wanted # <<>>

VARIABLES
    plan,     \* the steps of each saga
    phase,    \* the agency's phase of each saga
    asked,    \* how many steps up to the pivot were requested
    did,      \* the mark that each step has at its company
    free      \* the remaining stock of each item

vars == <<plan, phase, asked, did, free>>

Saga == 1..Sagas
Phase == {"new", "forward", "back", "cancelled", "paid", "booked"}
\* "held" is the semantic lock: the step is done, and may be taken back.
\* "void" was compensated before it was done.  "conflict": see Conflict.
Mark == {"nothing", "held", "final", "refused", "conflict", "returned", "void"}

Pivot(g) == Cardinality({k \in DOMAIN plan[g] : plan[g][k] \in Item})
InReverse(g) == Reverse
IsClosed(g, k) == did[g][k] \notin {"nothing", "held"}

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

\* A timeout: the step may have been done, or may still be, so it is
\* compensated too.  The pivot has no compensation, and never times out.
GiveUp(g) ==
    /\ phase[g] = "forward"
    /\ asked[g] < Pivot(g)
    /\ phase' = [phase EXCEPT ![g] = "back"]
    /\ UNCHANGED <<plan, asked, did, free>>

End(g) ==
    /\ phase[g] \in {"back", "paid"}
    /\ \A k \in 1..(IF phase[g] = "paid" THEN Len(plan[g]) ELSE asked[g]) :
        IsClosed(g, k)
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

LaterAreClosed(g, k) == \A j \in (k + 1)..asked[g] : IsClosed(g, j)

\* The compensation.  If there is nothing to undo, it leaves a tombstone.
GiveBack(g, k) ==
    /\ phase[g] = "back"
    /\ k \in 1..asked[g]
    /\ InReverse(g) => LaterAreClosed(g, k)
    /\ \/ /\ did[g][k] = "held"
          /\ did' = [did EXCEPT ![g][k] = "returned"]
          /\ free' = [free EXCEPT ![plan[g][k]] = @ + 1]
       \/ /\ did[g][k] = "nothing"
          /\ did' = [did EXCEPT ![g][k] = "void"]
          /\ UNCHANGED free
    /\ UNCHANGED <<plan, phase, asked>>

\* The semantic lock is released.
Confirm(g, k) ==
    /\ phase[g] = "paid"
    /\ k \in 1..asked[g]
    /\ did[g][k] = "held"
    /\ did' = [did EXCEPT ![g][k] = "final"]
    /\ UNCHANGED <<plan, phase, asked, free>>

MayIssue(g, k) == phase[g] = "paid" /\ \A j \in 1..(k - 1) : IsClosed(g, j)

\* A retriable step cannot be refused.  It is repeated until it is done.
Issue(g, k) ==
    /\ k > Pivot(g) /\ did[g][k] = "nothing"
    /\ MayIssue(g, k)
    /\ did' = [did EXCEPT ![g][k] = "final"]
    /\ UNCHANGED <<plan, phase, asked, free>>

----------------------------------------------------------------------------
Next ==
    \E g \in Saga :
        \/ \E wanted \in Plan : Begin(g, wanted)
        \/ Advance(g) \/ Decide(g) \/ TurnBack(g) \/ GiveUp(g) \/ End(g)
        \/ \E k \in DOMAIN plan[g] :
            \/ Take(g, k) \/ Refuse(g, k) \/ Conflict(g, k)
            \/ GiveBack(g, k) \/ Confirm(g, k) \/ Issue(g, k)

Spec == Init /\ [][Next]_vars

\* Commands are repeated until they are answered.
CompanyFairness ==
    \A g \in Saga :
        /\ WF_vars(\E k \in DOMAIN plan[g] :
            Take(g, k) \/ Refuse(g, k) \/ Conflict(g, k))
        /\ WF_vars(\E k \in DOMAIN plan[g] :
            GiveBack(g, k) \/ Confirm(g, k) \/ Issue(g, k))

AgencyFairness ==
    \A g \in Saga :
        WF_vars(Advance(g) \/ Decide(g) \/ TurnBack(g) \/ End(g))

\* A step that waits for ever times out.
TimeoutFairness == \A g \in Saga : WF_vars(GiveUp(g))

FairSpec == Spec /\ CompanyFairness /\ AgencyFairness /\ TimeoutFairness

=============================================================================
