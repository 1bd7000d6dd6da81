---- MODULE Shapes ----
\* Values that are easily observed with the wrong JavaScript type.
EXTENDS TLC
CONSTANT a
VARIABLES count, data
Init ==
  /\ count = 0
  /\ data = [set |-> {1, 2}, byNumber |-> 0 :> 5, byNode |-> a :> 5]
Next == count' = 1 /\ UNCHANGED data
====
