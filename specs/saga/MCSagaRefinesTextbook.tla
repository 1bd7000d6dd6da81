------------------------ MODULE MCSagaRefinesTextbook -----------------------
(***************************************************************************)
(* Saga refines TextbookSaga, for one saga that compensates in reverse     *)
(* order, has no retriable steps, and does not time out. An earlier saga   *)
(* competes with it, so that each of its steps can be refused. A held item *)
(* counts as done.                                                         *)
(*                                                                         *)
(* Saga has no messages, so the mapping derives them. It also has no step  *)
(* in which the agency hears of a compensation. The variable "heard" adds  *)
(* one after each compensation, which changes nothing else.                *)
(***************************************************************************)
EXTENDS Saga

CONSTANTS flight, room, card

Trip == <<flight, room, card>>
Trips == {Trip, <<room>>, <<card>>}

\* The saga that the textbook's follows.
G == Sagas

VARIABLE heard

Returned == Cardinality({k \in DOMAIN did[G] : did[G][k] = "returned"})

HasTimedOut == phase[G] = "back" /\ did[G][asked[G]] # "refused"

HeardNext ==
  IF heard < Returned
  THEN heard' = heard + 1 /\ UNCHANGED vars
  ELSE /\ Next
       /\ plan'[G] \in {<<>>, Trip}
       /\ ~HasTimedOut'
       /\ UNCHANGED heard

HeardSpec == Init /\ heard = 0 /\ [][HeardNext]_<<vars, heard>>

IsBack == phase[G] \in {"back", "cancelled"}

CurrentStep ==
  IF phase[G] = "forward" THEN asked[G]
  ELSE IF IsBack THEN asked[G] - 1 - heard
  ELSE 0

CurrentPhase ==
  CASE phase[G] = "new" -> "new"
    [] phase[G] = "forward" -> "executing"
    [] IsBack -> IF CurrentStep = 0 THEN "aborted" ELSE "compensating"
    [] OTHER -> "committed"

Marked(marks) == {Trip[k] : k \in {j \in DOMAIN did[G] : did[G][j] \in marks}}

Status(p) ==
  CASE p \in Marked({"held", "final"}) -> "done"
    [] p \in Marked({"refused"}) -> "refused"
    [] p \in Marked({"returned"}) -> "compensated"
    [] OTHER -> "nothing"

Commands(type, steps) ==
  [type : {type}, source : {"agency"}, dest : {Trip[k] : k \in steps \ {0}}]

Replies(type, marks) ==
  [type : {type}, source : Marked(marks), dest : {"agency"}]

Messages ==
  Commands("Execute", 1..asked[G])
  \cup Commands("Compensate",
                IF IsBack THEN CurrentStep..(asked[G] - 1) ELSE {})
  \cup Replies("Done", {"held", "final", "returned"})
  \cup Replies("Refused", {"refused"})
  \cup Replies("Compensated", {"returned"})

Textbook == INSTANCE TextbookSaga WITH
  Orchestrator <- "agency",
  Plan         <- Trip,
  phase        <- CurrentPhase,
  step         <- CurrentStep,
  status       <- [p \in Item |-> Status(p)],
  messages     <- Messages

RefinesTextbook == Textbook!Spec

=============================================================================
