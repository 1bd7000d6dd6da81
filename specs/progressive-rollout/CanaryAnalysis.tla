--------------------------- MODULE CanaryAnalysis ---------------------------
(***************************************************************************)
(* The gate's comparison of the canaries, which run the new version, with  *)
(* the baseline, which still runs the old one. The Site Reliability        *)
(* Workbook, chapter 16. An analysis is open while Rollout.tla is in the   *)
(* phase "judge", and Pass is a further condition of its Promote.          *)
(*                                                                         *)
(* The counts are arbitrary here. CanaryExperiment.tla says where they     *)
(* come from, and has the properties.                                      *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
    Host,
    MinPages,  \* the sample size that a verdict needs
    Margin,    \* the tolerated difference, in percentage points
    Z,         \* the critical value of the z-test
    MaxPages   \* a bound: the pages in one report

ASSUME MinPages \in 1..MaxPages /\ Margin \in 0..100 /\ Z \in Nat

VARIABLES
    canaries,  \* the hosts with the new version; {} if no analysis is open
    counts     \* counts[h]: the last report of h in this analysis

vars == <<canaries, counts>>

NoPages == [served |-> 0, failed |-> 0]
NoCounts == [h \in Host |-> NoPages]

TypeOK ==
    /\ canaries \subseteq Host
    /\ \A h \in Host : counts[h].failed \in 0..counts[h].served

Init == canaries = {} /\ counts = NoCounts

RECURSIVE Pooled(_)
Pooled(hosts) ==
    IF hosts = {} THEN NoPages
    ELSE LET h == CHOOSE one \in hosts : TRUE
             rest == Pooled(hosts \ {h})
         IN  [served |-> counts[h].served + rest.served,
              failed |-> counts[h].failed + rest.failed]

\* A host that has not reported adds nothing.
Baseline == Pooled(Host \ canaries)

IsConclusive(h) == counts[h].served >= MinPages /\ Baseline.served >= MinPages

\* The canary's error rate exceeds the baseline's by more than the margin, and
\* a one-sided two-proportion z-test finds the difference significant.
IsWorse(h) ==
    LET c == counts[h]
        b == Baseline
        d == c.failed * b.served - b.failed * c.served
        n == c.served + b.served
        f == c.failed + b.failed
    IN  /\ 100 * d > Margin * c.served * b.served
        /\ d * d * n >= Z * Z * f * (n - f) * c.served * b.served

----------------------------------------------------------------------------
\* The bake time of a wave ends, and a later wave is left as the baseline.
Open(hosts) ==
    /\ canaries = {}
    /\ hosts \notin {{}, Host}
    /\ canaries' = hosts
    /\ UNCHANGED counts

Record(h, served, failed) ==
    /\ canaries # {}
    /\ counts' = [counts EXCEPT ![h] = [served |-> served, failed |-> failed]]
    /\ UNCHANGED canaries

\* The rollout stops for another reason, such as a timeout.
Abort == canaries # {} /\ canaries' = {} /\ counts' = NoCounts

Pass == (\A h \in canaries : IsConclusive(h) /\ ~IsWorse(h)) /\ Abort

Fail == (\E h \in canaries : IsConclusive(h) /\ IsWorse(h)) /\ Abort

\* A fault: the orchestrator crashes, and loses the reports.
Forget == counts' = NoCounts /\ UNCHANGED canaries

Next ==
    \/ \E hosts \in SUBSET Host : Open(hosts)
    \/ \E h \in Host, served \in 1..MaxPages : \E failed \in 0..served :
        Record(h, served, failed)
    \/ Pass \/ Fail \/ Abort \/ Forget

Spec == Init /\ [][Next]_vars

=============================================================================
