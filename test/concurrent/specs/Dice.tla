---- MODULE Dice ----
\* Each evaluation of Next yields only one of the possible steps.
EXTENDS Naturals, TLC
CONSTANT Sides
ASSUME Sides > 2
VARIABLE count
Init == count = 0
Next == count' = RandomElement(1..Sides)
====
