---------------------------- MODULE ThreeStates ----------------------------
(***************************************************************************)
(* The abstract circuit. It never goes directly from open to closed. In    *)
(* between it admits at most `Probes' calls, and it closes only if all of  *)
(* them succeed. Nygard, "Release It!", 2007, chapter 5.                   *)
(***************************************************************************)
EXTENDS Naturals

CONSTANT Probes

VARIABLES
    mode,       \* "closed", "open", "half-open", or "none" if not tracked
    begun,      \* the probes admitted in this half-open state
    passed      \* the probes that have succeeded

vars == <<mode, begun, passed>>

Init == mode = "none" /\ begun = 0 /\ passed = 0

Become(new) == mode' = new /\ begun' = 0 /\ passed' = 0

Track == mode = "none" /\ Become("closed")

Open == mode \in {"closed", "half-open"} /\ Become("open")

CoolDown == mode = "open" /\ Become("half-open")

Probe ==
    /\ mode = "half-open"
    /\ begun < Probes
    /\ begun' = begun + 1
    /\ UNCHANGED <<mode, passed>>

Pass ==
    /\ passed < begun
    /\ passed + 1 < Probes
    /\ passed' = passed + 1
    /\ UNCHANGED <<mode, begun>>

Close ==
    /\ mode = "half-open"
    /\ begun = Probes
    /\ passed + 1 = Probes
    /\ Become("closed")

\* The breaker crashes, or evicts the circuit.
Forget == Become("none")

Next == Track \/ Open \/ CoolDown \/ Probe \/ Pass \/ Close \/ Forget

Spec == Init /\ [][Next]_vars

============================================================================
