---- MODULE Quantified ----
\* Properties under quantifiers, of a counter that may take any value.
EXTENDS Naturals
VARIABLE count
Spec == count = 0 /\ [][count' \in 0..9]_count
NoStep(n) == \A m \in {n, n + 1} : [][count' # count + m]_count
StepsProp == \A n \in {4} : NoStep(n)
ValuesProp == \A n \in {7, 8} : [](count # n) /\ <>(count > n)
SomeProp == \E n \in {1, 2} : [][count' = count + n]_count
FirstProp == \A n \in {count} : [](count = n \/ count > n)
====
