------------------------------- MODULE MCSaga -------------------------------
(***************************************************************************)
(* For the models in MCSaga*.cfg: which trips there are, and the bugs that *)
(* the MCSagaBroken*.cfg put in the place of an action.                    *)
(***************************************************************************)
EXTENDS Saga

CONSTANTS flight, room, car, gold, silver

FlightAndRoom == {<<flight, room, gold>>}
FlightOnly == {<<flight, gold>>}
PaymentOnly == {<<gold>>}
\* Each holds what the other one wants.
BothWays == {<<flight, room, gold>>, <<room, flight, gold>>}
\* The pivot of each wants what the other one holds.
CrossedPivots == {<<flight, room>>, <<room, flight>>}
\* Of some parts, in some order, with one of two cards; or free seats and rooms.
AnyTrip ==
    LET Parts == {<<>>, <<flight>>, <<room>>, <<car>>, <<flight, room>>,
                  <<room, flight>>, <<flight, room, car>>}
    IN  {Append(parts, card) : parts \in Parts, card \in {gold, silver}}
        \cup {<<flight>>, <<flight, room>>, <<room, flight>>}
        \cup {<<flight, flight>>, <<flight, flight, gold>>}

----------------------------------------------------------------------------
\* The company does not know a command that comes again.
TakeAgain(g, k) ==
    /\ k \in 1..asked[g]
    /\ did[g][k] \in {"nothing", "held"}
    /\ free[plan[g][k]] > 0
    /\ did' = [did EXCEPT ![g][k] = IF k = Pivot(g) THEN "final" ELSE "held"]
    /\ free' = [free EXCEPT ![plan[g][k]] = @ - 1]
    /\ UNCHANGED <<plan, phase, asked>>

\* It forgets a compensation for which there was nothing to undo.
TakeLate(g, k) ==
    /\ k \in 1..asked[g]
    /\ did[g][k] \in {"nothing", "void"}
    /\ free[plan[g][k]] > 0
    /\ did' = [did EXCEPT ![g][k] = IF k = Pivot(g) THEN "final" ELSE "held"]
    /\ free' = [free EXCEPT ![plan[g][k]] = @ - 1]
    /\ UNCHANGED <<plan, phase, asked>>

\* There is no lock: what is done is final for everybody who looks.
TakeUnlocked(g, k) ==
    /\ k \in 1..asked[g]
    /\ did[g][k] = "nothing"
    /\ free[plan[g][k]] > 0
    /\ did' = [did EXCEPT ![g][k] = "final"]
    /\ free' = [free EXCEPT ![plan[g][k]] = @ - 1]
    /\ UNCHANGED <<plan, phase, asked>>

\* What others hold counts as sold.
RefuseAtOnce(g, k) ==
    /\ k \in 1..asked[g]
    /\ did[g][k] = "nothing"
    /\ free[plan[g][k]] = 0
    /\ did' = [did EXCEPT ![g][k] = "refused"]
    /\ UNCHANGED <<plan, phase, asked, free>>

\* A pivot waits for any saga.
NeverConflict(g, k) == FALSE

\* A timeout is taken for a failure: the last step was not done, it seems.
EndTooSoon(g) ==
    /\ phase[g] \in {"back", "paid"}
    /\ \A k \in 1..(asked[g] - 1) : did[g][k] \notin {"nothing", "held"}
    /\ phase' = [phase EXCEPT ![g] = IF @ = "paid" THEN "booked"
                                                   ELSE "cancelled"]
    /\ UNCHANGED <<plan, asked, did, free>>

\* Also at the pivot.
GiveUpAnywhere(g) ==
    /\ phase[g] = "forward"
    /\ phase' = [phase EXCEPT ![g] = "back"]
    /\ UNCHANGED <<plan, asked, did, free>>

\* The whole plan is compensated, whatever was asked for.
GiveBackAll(g, k) ==
    /\ phase[g] = "back"
    /\ did[g][k] = "nothing"
    /\ did' = [did EXCEPT ![g][k] = "void"]
    /\ UNCHANGED <<plan, phase, asked, free>>

\* Sagas wait for ever.
PatientSpec == Spec /\ CompanyFairness /\ AgencyFairness

=============================================================================
