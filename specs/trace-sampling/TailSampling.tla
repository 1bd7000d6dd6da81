---------------------------- MODULE TailSampling ----------------------------
(***************************************************************************)
(* Tail sampling, as in the OpenTelemetry Collector.  A collector buffers  *)
(* the spans of a trace, decides once for all of them, and remembers the   *)
(* decision for late spans.  Its buffer, its cache of decisions and its    *)
(* queue for the store are bounded, and are lost in a crash.               *)
(*                                                                         *)
(* Any span may arrive at any time, any number of times, or never.  The    *)
(* wait before a decision is not counted here; timed properties check it.  *)
(* TraceContext shows that all spans of a trace go to one collector.       *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Collector,  \* the collectors
    Span,       \* records with a trace, an id, and whether a policy matches
    BufferMax,  \* the most spans in a buffer
    CacheMax,   \* the most decisions in a cache
    OutboxMax,  \* the most spans that wait for the store
    BatchMax    \* the most spans in one batch

ASSUME BufferMax >= 1 /\ CacheMax >= 1 /\ OutboxMax >= 1 /\ BatchMax >= 1

VARIABLES
    buffer,     \* each collector's undecided traces and their spans, by age
    cache,      \* the decisions that it remembers
    outbox      \* its kept spans that the store has not acknowledged

vars == <<buffer, cache, outbox>>

Range(s) == {s[i] : i \in DOMAIN s}
Min(a, b) == IF a < b THEN a ELSE b
Trace == {s.trace : s \in Span}
TracesIn(entries) == {e.trace : e \in Range(entries)}
Remembered(decisions) == {d.trace : d \in decisions}
IndexOf(entries, t) == CHOOSE i \in DOMAIN entries : entries[i].trace = t
Has(spans, s) == \E x \in Range(spans) : x.trace = s.trace /\ x.id = s.id

RECURSIVE Size(_)
Size(entries) ==
    IF entries = <<>> THEN 0 ELSE Len(Head(entries).spans) + Size(Tail(entries))

TypeOK ==
    \A c \in Collector :
        /\ \A e \in Range(buffer[c]) :
              e.spans # <<>> /\ \A s \in Range(e.spans) : s.trace = e.trace
        /\ \A d \in cache[c] : d.keep \in BOOLEAN
        /\ Range(outbox[c]) \subseteq Span

Empty == [c \in Collector |-> <<>>]
Init == buffer = Empty /\ cache = [c \in Collector |-> {}] /\ outbox = Empty

(***************************************************************************)
(* Functions from one collector's state k to its next states               *)
(***************************************************************************)
StateOf(c) == [buffer |-> buffer[c], cache |-> cache[c], outbox |-> outbox[c]]

\* A full outbox drops the new spans.
Forwarded(k, spans) ==
    LET IsNew(s) == ~Has(k.outbox, s)
        all == k.outbox \o SelectSeq(spans, IsNew)
    IN [k EXCEPT !.outbox = SubSeq(all, 1, Min(Len(all), OutboxMax))]

\* A span matches if it is an error or slow, or if the ID of its trace is in
\* the sampled share.
Policy(spans) == \E s \in Range(spans) : s.matches

Unbuffered(k, t) ==
    LET Stays(e) == e.trace # t IN [k EXCEPT !.buffer = SelectSeq(@, Stays)]

\* The possible states after a decision.  A full cache forgets any other one.
Decided(k, t) ==
    LET spans == k.buffer[IndexOf(k.buffer, t)].spans
        next == IF Policy(spans) THEN Forwarded(Unbuffered(k, t), spans)
                ELSE Unbuffered(k, t)
        rests == IF Cardinality(k.cache) < CacheMax THEN {k.cache}
                 ELSE {k.cache \ {d} : d \in k.cache}
        decision == [trace |-> t, keep |-> Policy(spans)]
    IN {[next EXCEPT !.cache = rest \cup {decision}] : rest \in rests}

\* A full buffer decides any one of its traces early.
Evicted(k) == UNION {Decided(k, t) : t \in TracesIn(k.buffer)}

Buffered(k, s) ==
    IF s.trace \notin TracesIn(k.buffer)
    THEN [k EXCEPT !.buffer = Append(@, [trace |-> s.trace, spans |-> <<s>>])]
    ELSE LET i == IndexOf(k.buffer, s.trace)
         IN IF Has(k.buffer[i].spans, s) THEN k
            ELSE [k EXCEPT !.buffer[i].spans = Append(@, s)]

\* A late span follows the decision for its trace.
KeepsLate(k, s) == [trace |-> s.trace, keep |-> TRUE] \in k.cache

Received(k, s) ==
    IF s.trace \in Remembered(k.cache)
    THEN {IF KeepsLate(k, s) THEN Forwarded(k, <<s>>) ELSE k}
    ELSE LET next == Buffered(k, s)
         IN IF Size(next.buffer) > BufferMax THEN Evicted(next) ELSE {next}

(***************************************************************************)
(* Actions                                                                 *)
(***************************************************************************)
Become(c, k) ==
    /\ buffer' = [buffer EXCEPT ![c] = k.buffer]
    /\ cache' = [cache EXCEPT ![c] = k.cache]
    /\ outbox' = [outbox EXCEPT ![c] = k.outbox]

\* A model says where the spans of a trace go.
IsRouted(c, s) == TRUE

Receive(c, s) ==
    /\ IsRouted(c, s)
    /\ \E k \in Received(StateOf(c), s) : Become(c, k)

\* The wait for more spans is over.
Decide(c, t) ==
    /\ t \in TracesIn(buffer[c])
    /\ \E k \in Decided(StateOf(c), t) : Become(c, k)

\* The store acknowledges a batch, or its last attempt times out.
Release(c, n) ==
    /\ n \in 1..Min(BatchMax, Len(outbox[c]))
    /\ outbox' = [outbox EXCEPT ![c] = SubSeq(@, n + 1, Len(@))]
    /\ UNCHANGED <<buffer, cache>>

Crash(c) ==
    /\ Become(c, [buffer |-> <<>>, cache |-> {}, outbox |-> <<>>])

Releases(c) == \E n \in DOMAIN outbox[c] : Release(c, n)

Next ==
    \E c \in Collector :
        \/ \E s \in Span : Receive(c, s)
        \/ \E t \in TracesIn(buffer[c]) : Decide(c, t)
        \/ Releases(c)
        \/ Crash(c)

Spec == Init /\ [][Next]_vars

Fairness ==
    \A c \in Collector :
        /\ \A t \in Trace : WF_vars(Decide(c, t))
        /\ WF_vars(Releases(c))

FairSpec == Spec /\ Fairness

(***************************************************************************)
(* Properties.  Those about the past are in SamplingHistory.               *)
(***************************************************************************)
\* A collector's memory is bounded.
BoundedInv ==
    \A c \in Collector :
        /\ Size(buffer[c]) <= BufferMax
        /\ Cardinality(cache[c]) <= CacheMax
        /\ Len(outbox[c]) <= OutboxMax

\* A trace is not decided again while its decision is remembered.
DecisionOnceInv ==
    \A c \in Collector :
        /\ TracesIn(buffer[c]) \cap Remembered(cache[c]) = {}
        /\ Cardinality(Remembered(cache[c])) = Cardinality(cache[c])

\* A trace with a matching span in the buffer is kept, unless by a crash.
ErrorTracesKeptProp ==
    [][\A c \in Collector : \A e \in Range(buffer[c]) :
          (\E s \in Range(e.spans) : s.matches) =>
              \/ e.trace \in TracesIn(buffer'[c])
              \/ [trace |-> e.trace, keep |-> TRUE] \in cache'[c]
              \/ buffer'[c] = <<>> /\ cache'[c] = {}]_vars

\* Every buffered trace is eventually decided, or lost in a crash.
EveryTraceDecidedProp ==
    \A c \in Collector, t \in Trace :
        t \in TracesIn(buffer[c]) ~> t \notin TracesIn(buffer[c])

=============================================================================
