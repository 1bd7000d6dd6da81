-------------------------------- MODULE Ticks --------------------------------
\* Read(n) needs n ticks before it.
EXTENDS Naturals
VARIABLE time

Init == time = 0
Tick == time' = time + 1
Read(n) == time = n /\ UNCHANGED time
Next == Tick \/ \E n \in {7, 500} : Read(n)
=============================================================================
