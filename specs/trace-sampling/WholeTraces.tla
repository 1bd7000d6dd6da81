---------------------------- MODULE WholeTraces ----------------------------
(***************************************************************************)
(* What sampling is for: a trace is kept or dropped as a whole.  Only the  *)
(* loss of a collector's memory of it makes the outcome uncertain.         *)
(***************************************************************************)
CONSTANT Trace

VARIABLE fate   \* of each trace: "open", "kept", "dropped" or "forgotten"

Init == fate = [t \in Trace |-> "open"]

\* One step may decide a trace and forget others.
Next ==
    \A t \in Trace :
        \/ fate'[t] = fate[t]
        \/ fate[t] = "open" /\ fate'[t] \in {"kept", "dropped"}
        \/ fate'[t] = "forgotten"

Spec == Init /\ [][Next]_fate

=============================================================================
