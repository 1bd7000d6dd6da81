-------------------------------- MODULE Coin --------------------------------
\* Toss is nondeterministic, and Collect is enabled after only one outcome.
VARIABLE side

Init == side \in {"heads", "tails"}
Toss == side' \in {"heads", "tails"}
Collect == side = "heads" /\ side' = "gone"
Next == Toss \/ Collect
=============================================================================
