------------------------------- MODULE Ended --------------------------------
(* A specification that has seen enough ends the run, and nothing is wrong.  *)
EXTENDS Naturals, TLC

VARIABLES a, b

Init == a \in 0 .. 1 /\ b = 0

Next ==
  \/ a' = a + 1 /\ b' = b
  \/ b' = b + 1 /\ a' = a
  \/ a > b /\ a' = b /\ b' = a

Enough == a + b = 6 => TLCSet("exit", TRUE)
Told == (a + b) % 4 = 3 => PrintT(<<TLCGet("level"), TLCGet("queue"), TLCGet("distinct")>>)
=============================================================================
