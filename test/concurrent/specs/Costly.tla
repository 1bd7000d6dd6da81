---- MODULE Costly ----
\* A counter beside a hidden choice, which inference must try. A skipped
\* number is a wrong step, and a negative one violates the invariant.
EXTENDS Integers
CONSTANT Choices
VARIABLES count, secret
Init == count = 0 /\ secret \in 1..Choices
Next == count' = count + 1 /\ UNCHANGED secret
Spec == Init /\ [][Next]_<<count, secret>>
CountInv == count >= 0
SecretInv == secret > 0
====
