---- MODULE Expiry ----
\* A deadline that only moves on, to any time.
EXTENDS Naturals
VARIABLE until
Init == until = 0
Renew == until' \in Nat /\ until' > until
Spec == Init /\ [][Renew]_until
====
