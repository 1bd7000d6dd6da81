------------------------------ MODULE ChosenLog -----------------------------
(***************************************************************************)
(* The problem: consensus on a sequence of commands. The chosen log only   *)
(* grows, by commands that clients have submitted and by no-ops. Lamport,  *)
(* Paxos Made Simple, 2001, section 3.                                     *)
(***************************************************************************)
EXTENDS Naturals, Sequences

VARIABLES
  submitted,  \* clients have submitted the commands 1..submitted
  chosen      \* the log; 0 is the no-op

vars == <<submitted, chosen>>

Init == submitted = 0 /\ chosen = <<>>

Submit == submitted' = submitted + 1 /\ UNCHANGED chosen

Choose ==
  /\ \E command \in 0..submitted : chosen' = Append(chosen, command)
  /\ UNCHANGED submitted

Next == Submit \/ Choose

Spec == Init /\ [][Next]_vars
=============================================================================
