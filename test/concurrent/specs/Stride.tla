---- MODULE Stride ----
\* A counter whose stride is chosen once, and first shows in its second step.
EXTENDS Naturals
CONSTANT StrideMax
VARIABLES count, stride
Init == count = 0 /\ stride = 0
Begin == count = 0 /\ count' = 1 /\ stride' \in 1..StrideMax
Add == count > 0 /\ count' = count + stride /\ UNCHANGED stride
Next == Begin \/ Add
Spec == Init /\ [][Next]_<<count, stride>>
StrideInv == stride # 2
CountInv == count # 1000
SmallStepsProp == [][count' # count + 4]_count
LargeProp == <>(count > 5)
====
