---- MODULE Secret ----
EXTENDS Naturals
VARIABLES count, secret
Init == count = 0 /\ secret \in 0..20000
Next == count = 0 /\ count' = 1 /\ UNCHANGED secret
Spec == Init /\ [][Next]_<<count, secret>>
====
