-------------------------- MODULE CanaryExperiment --------------------------
(***************************************************************************)
(* One canary analysis, whose counts have two causes. A regression makes   *)
(* the canaries fail more often. An outage of a dependency makes all hosts *)
(* fail more often. A sample below MinPages is noise, and may show any     *)
(* error rate. Larger samples are exact: chance is not modelled.           *)
(***************************************************************************)
EXTENDS CanaryAnalysis

CONSTANTS Canary, RegressionErrors, OutageErrors  \* errors in MaxPages pages

VARIABLES regression, outage, verdict

causes == <<regression, outage>>
all == <<vars, causes, verdict>>

Errors(h) ==
    (IF regression /\ h \in Canary THEN RegressionErrors ELSE 0)
        + (IF outage THEN OutageErrors ELSE 0)

Measure(h) == Record(h, MaxPages, Errors(h))

\* Only a canary's sample is noisy, since the baseline's are pooled.
Glimpse(h) ==
    \E served \in 1..(MinPages - 1) : \E failed \in 0..served :
        h \in Canary /\ counts[h].served < served /\ Record(h, served, failed)

Decide ==
    /\ (Pass /\ verdict' = "pass") \/ (Fail /\ verdict' = "fail")
    /\ UNCHANGED causes

Observe(action) == action /\ UNCHANGED <<causes, verdict>>

Experiment ==
    /\ canaries = Canary /\ counts = NoCounts
    /\ regression \in BOOLEAN /\ outage \in BOOLEAN /\ verdict = "none"
    /\ [][\/ Decide
          \/ \E h \in Host : Observe(Measure(h) \/ Glimpse(h))]_all
    /\ WF_all(Decide) /\ \A h \in Host : WF_all(Observe(Measure(h)))

----------------------------------------------------------------------------
\* A regression never passes, even if the canary's error rate is low.
RegressionCaughtInv == verdict = "pass" => ~regression

\* An outage that affects all hosts is not blamed on the release.
OutageNotBlamedInv == verdict = "fail" => regression

\* With enough traffic there is a verdict.
AnalysisEndsProp == <>(verdict # "none")

=============================================================================
