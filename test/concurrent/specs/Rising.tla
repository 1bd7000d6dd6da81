---- MODULE Rising ----
\* A level that only rises. The arguments come from an infinite set.
EXTENDS Naturals
VARIABLE level
Init == level = 0
Raise(to) == to > level /\ level' = to
Add(amount) == level' = level + amount
Next == \E n \in Nat : Raise(n) \/ Add(n)
====
