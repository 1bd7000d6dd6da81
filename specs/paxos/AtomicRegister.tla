--------------------------- MODULE AtomicRegister ---------------------------
(***************************************************************************)
(* A register that behaves as if it were in one place, and changed by one  *)
(* request at a time (Herlihy and Wing 1990).  A request is any function   *)
(* from the old value to the new one: a write, a compare-and-set, a read,  *)
(* which changes nothing.                                                  *)
(*                                                                         *)
(* So there are no values here. All that matters is the order in which     *)
(* requests are executed: the result of each follows from those before it. *)
(***************************************************************************)
EXTENDS Naturals, Sequences

VARIABLES
    invoked,     \* the requests that clients have begun
    linearized   \* those that were executed, in this order

vars == <<invoked, linearized>>

Init ==
    /\ invoked = {}
    /\ linearized = <<>>

Invoke(request) ==
    /\ request \notin invoked
    /\ invoked' = invoked \cup {request}
    /\ UNCHANGED linearized

\* One request, or several in one step: each of them once, and behind all that
\* were executed before. There are no answers here: that an answered request
\* was executed is the guard IsChosen of CasPaxos!Answer.
Linearize ==
    /\ linearized' \in Seq(invoked)
    /\ Len(linearized') > Len(linearized)
    /\ SubSeq(linearized', 1, Len(linearized)) = linearized
    /\ \A i, j \in 1..Len(linearized') :
        linearized'[i] = linearized'[j] => i = j
    /\ UNCHANGED invoked

Next == Linearize \/ \E request \in invoked' : Invoke(request)

Spec == Init /\ [][Next]_vars

============================================================================
