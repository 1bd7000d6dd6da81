-------------------------- MODULE SamplingHistory --------------------------
(***************************************************************************)
(* TailSampling with history variables, which record what became of the    *)
(* spans of each trace.  It takes the same steps.  The outbox must have    *)
(* room for all spans, since an overflow would count as a decision.        *)
(***************************************************************************)
EXTENDS TailSampling

VARIABLES
    kept,       \* the traces of which a span was queued for the store
    dropped,    \* the traces of which a span was discarded
    forgotten   \* the traces that were in a crash, or left a full cache

history == <<kept, dropped, forgotten>>

SpansIn(entries) == UNION {Range(e.spans) : e \in Range(entries)}

\* Only the lack of room excuses the loss of a decision.
Displaced(c) ==
    IF Cardinality(cache'[c]) < CacheMax THEN {}
    ELSE Remembered(cache[c]) \ Remembered(cache'[c])

\* Collector c takes a step in which these spans arrive.
Record(c, arrived) ==
    LET left == (SpansIn(buffer[c]) \cup arrived) \ SpansIn(buffer'[c])
    IN /\ kept' = kept \cup {s.trace : s \in left \cap Range(outbox'[c])}
       /\ dropped' = dropped \cup {s.trace : s \in left \ Range(outbox'[c])}
       /\ forgotten' = forgotten \cup Displaced(c)

RecordCrash(c) ==
    /\ forgotten' =
          forgotten \cup TracesIn(buffer[c]) \cup Remembered(cache[c])
    /\ UNCHANGED <<kept, dropped>>

HistoryInit == Init /\ kept = {} /\ dropped = {} /\ forgotten = {}

HistoryNext ==
    \E c \in Collector :
        \/ \E s \in Span : Receive(c, s) /\ Record(c, {s})
        \/ \E t \in Trace : Decide(c, t) /\ Record(c, {})
        \/ Releases(c) /\ UNCHANGED history
        \/ Crash(c) /\ RecordCrash(c)

HistorySpec == HistoryInit /\ [][HistoryNext]_<<vars, history>>

\* All spans of a trace meet the same decision, at all collectors, unless
\* the trace was forgotten.
AllOrNothingInv == kept \cap dropped \subseteq forgotten

Fate(t) ==
    IF t \in forgotten THEN "forgotten"
    ELSE IF t \in kept THEN (IF t \in dropped THEN "broken" ELSE "kept")
    ELSE IF t \in dropped THEN "dropped" ELSE "open"

WholeTraces == INSTANCE WholeTraces WITH fate <- [t \in Trace |-> Fate(t)]
RefinesWholeTraces == WholeTraces!Spec

=============================================================================
