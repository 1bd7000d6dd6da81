---------------------------- MODULE TextbookSaga ----------------------------
(***************************************************************************)
(* One saga. Garcia-Molina and Salem, "Sagas", SIGMOD 1987.                *)
(*                                                                         *)
(* A saga is a sequence of local transactions T1, ..., Tn, each at a       *)
(* participant with a database of its own: book a flight, book a room,     *)
(* charge a card. Each Ti commits at once, so it cannot be rolled back.    *)
(* Instead it has a compensating transaction Ci, such as a cancellation.   *)
(* An orchestrator requests one transaction after the other. If one is     *)
(* refused, it compensates the earlier ones, last first. So either T1,     *)
(* ..., Tn run, or T1, ..., Tj, Cj, ..., C1.                               *)
(*                                                                         *)
(* All variables are durable, so a crash changes none. A message that was  *)
(* sent may arrive at any later time, twice, or never, and the             *)
(* orchestrator repeats a command until it is answered. Not modelled:      *)
(* other sagas, and giving up on a participant that does not answer.       *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Orchestrator,
  Plan          \* the participants, in the order of their transactions

Step == 1..Len(Plan)
Participant == {Plan[i] : i \in Step}

ASSUME \A i, j \in Step : Plan[i] = Plan[j] => i = j

VARIABLES
  phase,    \* at the orchestrator: which way the saga goes, or how it has ended
  step,     \* at the orchestrator: the step whose reply it waits for, or 0
  status,   \* status[p]: what has become of the transaction of participant p
  messages  \* every message that was ever sent

vars == <<phase, step, status, messages>>

TypeOK ==
  /\ phase \in {"new", "executing", "compensating", "committed", "aborted"}
  /\ step \in Step \cup {0}
  /\ status \in [Participant -> {"nothing", "done", "refused", "compensated"}]
  /\ \A m \in messages :
       m.type \in {"Execute", "Done", "Refused", "Compensate", "Compensated"}

Init ==
  /\ phase = "new"
  /\ step = 0
  /\ status = [p \in Participant |-> "nothing"]
  /\ messages = {}

Command(type, p) == [type |-> type, source |-> Orchestrator, dest |-> p]
Reply(type, p) == [type |-> type, source |-> p, dest |-> Orchestrator]

Send(m) == messages' = messages \cup {m}

-----------------------------------------------------------------------------
(***************************************************************************)
(* The orchestrator                                                        *)
(***************************************************************************)
\* It logs where it is before it sends the command, and resumes there after a
\* crash.
GoTo(newPhase, newStep, type) ==
  /\ phase' = newPhase
  /\ step' = newStep
  /\ Send(Command(type, Plan[newStep]))

End(outcome) ==
  /\ phase' = outcome
  /\ step' = 0
  /\ UNCHANGED messages

\* Only the participant of the current step counts. A reply of another one is a
\* late copy.
HasReplied(type) == step > 0 /\ Reply(type, Plan[step]) \in messages

Begin ==
  /\ phase = "new"
  /\ GoTo("executing", 1, "Execute")
  /\ UNCHANGED status

\* A transaction is done. On to the next one, if there is one.
Advance ==
  /\ phase = "executing"
  /\ HasReplied("Done")
  /\ IF step = Len(Plan) THEN End("committed")
     ELSE GoTo("executing", step + 1, "Execute")
  /\ UNCHANGED status

\* The current step has left no effect: it was refused, or is now compensated.
\* Back to the one before it, if there is one.
Retreat ==
  /\ \/ phase = "executing" /\ HasReplied("Refused")
     \/ phase = "compensating" /\ HasReplied("Compensated")
  /\ IF step = 1 THEN End("aborted")
     ELSE GoTo("compensating", step - 1, "Compensate")
  /\ UNCHANGED status

-----------------------------------------------------------------------------
(***************************************************************************)
(* A participant. Commands are repeated, so it must be idempotent: its     *)
(* status, which it writes in the same local transaction as the booking,   *)
(* tells it what it has already done.                                      *)
(***************************************************************************)
\* Without the second guard, a late copy of the command would book again what
\* was compensated.
Execute(p) ==
  /\ Command("Execute", p) \in messages
  /\ status[p] = "nothing"
  /\ status' = [status EXCEPT ![p] = "done"]
  /\ Send(Reply("Done", p))
  /\ UNCHANGED <<phase, step>>

\* The flight is full, or the card is declined. The refusal is recorded too, or
\* a late copy of the command could succeed after the saga has aborted.
Refuse(p) ==
  /\ Command("Execute", p) \in messages
  /\ status[p] = "nothing"
  /\ status' = [status EXCEPT ![p] = "refused"]
  /\ Send(Reply("Refused", p))
  /\ UNCHANGED <<phase, step>>

\* A compensation cannot be refused: the saga would have no way left to end.
Compensate(p) ==
  /\ Command("Compensate", p) \in messages
  /\ status[p] = "done"
  /\ status' = [status EXCEPT ![p] = "compensated"]
  /\ Send(Reply("Compensated", p))
  /\ UNCHANGED <<phase, step>>

-----------------------------------------------------------------------------
Next ==
  \/ Begin \/ Advance \/ Retreat
  \/ \E p \in Participant : Execute(p) \/ Refuse(p) \/ Compensate(p)

Spec == Init /\ [][Next]_vars

\* Crashed nodes come back, and a message that is repeated arrives in the end.
FairSpec == Spec /\ WF_vars(Next)

-----------------------------------------------------------------------------
(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
\* A saga that has ended is in effect at every participant, or at none.
AllOrNothingInv ==
  /\ phase = "committed" => \A p \in Participant : status[p] = "done"
  /\ phase = "aborted" => \A p \in Participant : status[p] # "done"

\* A transaction may build on the earlier ones: while it is in effect, they are
\* too. This is why compensations run in reverse order.
InOrderInv ==
  \A i, j \in Step :
    i < j /\ status[Plan[j]] = "done" => status[Plan[i]] = "done"

EndsProp == <>(phase \in {"committed", "aborted"})

\* Expected to fail: a saga has no isolation. Others can see a booking of a saga
\* that is going to abort.
DebugIsolated ==
  \A p, q \in Participant : ~(status[p] = "done" /\ status[q] = "refused")

=============================================================================
