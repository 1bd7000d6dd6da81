-------------------------- MODULE MCCircuitBreaker --------------------------
(***************************************************************************)
(* Symmetry and bounds for MCCircuitBreaker*.cfg, and the faulty           *)
(* definitions that the Broken configurations substitute.                  *)
(***************************************************************************)
EXTENDS CircuitBreakerProperties, TLC

Symmetric == Permutations(Call)

\* The calls of random histories. After a crash, a caller's request numbers
\* continue at the next million.
ManyCalls ==
    {client \o " " \o ToString(1000000 * crashes + i) :
        client \in {"alice", "bob", "carol"}, crashes \in 0..4, i \in 1..40}

\* Disables an action.
Never == FALSE /\ UNCHANGED vars
NeverOf(s) == Never

\* A half-open circuit admits every call.
AdmitsFlood(k) == k.mode # "open"

\* An open circuit admits calls.
AdmitsWhileOpen(k) ==
    k.mode = "half-open" => k.passed + Cardinality(k.current) < Probes

\* The circuit opens one failure too late.
CountTooFar(k, ok) ==
    LET older == {age \in 1..(Window - 1) : age - 1 \in k.failures}
        failures == IF ok THEN older ELSE older \cup {0}
    IN  IF Cardinality(failures) > Threshold
        THEN Fresh("open") ELSE [k EXCEPT !.failures = failures]

\* A failed probe frees its slot, and the circuit stays half-open.
CountNoFailedProbe(k, ok) ==
    IF ~ok THEN k
    ELSE IF k.passed + 1 = Probes THEN Fresh("closed")
    ELSE [k EXCEPT !.passed = @ + 1]

\* A failed probe never frees its slot.
CountLeaking(k, ok) ==
    IF ~ok THEN [k EXCEPT !.passed = Probes]
    ELSE IF k.passed + 1 = Probes THEN Fresh("closed")
    ELSE [k EXCEPT !.passed = @ + 1]

\* Results from earlier epochs are counted.
CountLate(k, c, ok) ==
    LET rest == [k EXCEPT !.current = @ \ {c}]
    IN  IF k.mode = "closed" THEN CountClosed(rest, ok)
        ELSE IF k.mode = "half-open" THEN CountProbe(rest, ok)
        ELSE IF ok THEN Fresh("closed") ELSE k

\* A late failure cancels the cool-down timer. An open circuit has no window,
\* so `failures' records that the timer is gone.
CountCancelling(k, c, ok) ==
    LET rest == [k EXCEPT !.current = @ \ {c}]
    IN  IF k.mode = "open" /\ ~ok THEN [k EXCEPT !.failures = {0}]
        ELSE IF c \notin k.current THEN k
        ELSE IF k.mode = "closed" THEN CountClosed(rest, ok)
        ELSE CountProbe(rest, ok)

CoolDownByTimer(s) ==
    /\ circuit[s].mode = "open"
    /\ circuit[s].failures = {}
    /\ Put(s, Fresh("half-open"))
    /\ UNCHANGED <<healthy, used, target, over, answers>>

\* There is one circuit, which all shards share.
PutForAll(s, k) == circuit' = [t \in Shard |-> k]

\* A rejected call counts as one more failure.
RejectCounting(c, s) ==
    /\ c \notin InFlight \cup over
    /\ ~Admits(circuit[s])
    /\ Use(s, {})
    /\ Put(s, Fresh("open"))
    /\ over' = over \cup (Once \cap {c})
    /\ UNCHANGED <<healthy, target, answers>>

\* The circuit closes after the cool-down, without a probe.
CoolDownToClosed(s) ==
    /\ circuit[s].mode = "open"
    /\ Put(s, Fresh("closed"))
    /\ UNCHANGED <<healthy, used, target, over, answers>>

============================================================================
