---------------------------- MODULE MCLocalCache ----------------------------
(***************************************************************************)
(* Constants for the configurations of LocalCache that need no history.    *)
(***************************************************************************)
EXTENDS LocalCache

NoJitter == [k \in Key |-> 0]

\* For random histories.  A longer time passes in several steps.
AnyValue == 0..40
AnyTicks == (1..32) \cup {2^n : n \in 6..20}

=============================================================================
