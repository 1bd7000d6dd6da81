---- MODULE Growth ----
EXTENDS Naturals
VARIABLE size
Init == size = 0
Grow(n) == n > size /\ size' = n
Shrink(n) == n < size /\ size' = n
Next == \/ \E n \in Nat : Grow(n)
        \/ \E n \in Nat : Shrink(n)
Spec == Init /\ [][Next]_size
====
