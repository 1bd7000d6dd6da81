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
    asked,   \* the requests that clients have begun
    done     \* those that were executed, in this order

vars == <<asked, done>>

Init ==
    /\ asked = {}
    /\ done = <<>>

Ask(request) ==
    /\ request \notin asked
    /\ asked' = asked \cup {request}
    /\ UNCHANGED done

\* One request, or several in one step: each of them once, and behind all that
\* were executed before. So a request that begins after the answer to another
\* one comes later than that one.
CarryOut ==
    /\ done' \in Seq(asked)
    /\ Len(done') > Len(done)
    /\ SubSeq(done', 1, Len(done)) = done
    /\ \A i, j \in 1..Len(done') : done'[i] = done'[j] => i = j
    /\ UNCHANGED asked

Next == CarryOut \/ \E request \in asked' : Ask(request)

Spec == Init /\ [][Next]_vars

============================================================================
