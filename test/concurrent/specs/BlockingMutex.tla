---------------------------- MODULE BlockingMutex ----------------------------
\* A sequential object. While Acquire is disabled, a call of it waits.
CONSTANT Nil
VARIABLES holders, output

Init == holders = 0 /\ output = Nil
Acquire == holders = 0 /\ holders' = 1 /\ output' = Nil
Release == holders' = 0 /\ output' = Nil
Next == Acquire \/ Release
=============================================================================
