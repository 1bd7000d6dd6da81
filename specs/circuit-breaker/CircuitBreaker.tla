--------------------------- MODULE CircuitBreaker ---------------------------
(***************************************************************************)
(* A circuit breaker between callers and a sharded service. Each shard has *)
(* its own circuit. Too many failures open it, and calls then fail fast.   *)
(* After a cool-down it is half-open and admits a few probes. If all of    *)
(* them succeed, it closes. Nygard, "Release It!", 2007, chapter 5.        *)
(* Brooker, "Will circuit breakers solve my problems?", 2022, explains why *)
(* one circuit for all shards makes an outage worse.                       *)
(*                                                                         *)
(* There is no clock. A timer may fire at any time, so no property depends *)
(* on its duration.                                                        *)
(*                                                                         *)
(* Requests have no variable: a lost request is one that is never served.  *)
(* A reply stays in `answers', so it may be lost, late or duplicated.      *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Call,       \* the identifiers of calls
    Shard,      \* the parts of the service, which fail independently
    Steady,     \* the shards that never fail or time out
    Window,     \* the size of the sliding window, in calls
    Threshold,  \* the failures in the window that open a circuit
    Probes,     \* the successful probes that close it
    MaxShards,  \* the capacity of the breaker's table
    Once        \* the identifiers that are never reused

ASSUME Steady \subseteq Shard /\ Once \subseteq Call
ASSUME Threshold \in 1..Window /\ Probes > 0 /\ MaxShards > 0

VARIABLES
    healthy,    \* the shards that currently work
    circuit,    \* circuit[s]: the circuit of shard s
    used,       \* the tracked shards, least recently called first
    target,     \* target[c]: the shard of call c, while it is in flight
    over,       \* the calls of Once that have ended
    answers     \* the service's replies to calls in flight

vars == <<healthy, circuit, used, target, over, answers>>

Circuit == [
    mode : {"closed", "open", "half-open"},
    failures : SUBSET (0..(Window - 1)),   \* the age of each, in calls
    passed : 0..(Probes - 1),              \* the probes that have succeeded
    current : SUBSET Call]                 \* the calls of this epoch

\* Every transition resets the circuit, so calls in flight become late.
Fresh(mode) ==
    [mode |-> mode, failures |-> {}, passed |-> 0, current |-> {}]

InFlight == DOMAIN target
Tracked == {used[i] : i \in DOMAIN used}

TypeOK ==
    /\ Steady \subseteq healthy /\ healthy \subseteq Shard
    /\ circuit \in [Shard -> Circuit]
    /\ used \in Seq(Shard) /\ Len(used) <= MaxShards
    /\ Cardinality(Tracked) = Len(used)
    /\ \A s \in Shard \ Tracked : circuit[s] = Fresh("closed")
    /\ InFlight \subseteq Call /\ target \in [InFlight -> Shard]
    /\ \A s \in Shard : \A c \in circuit[s].current : target[c] = s
    /\ over \subseteq Once /\ over \cap InFlight = {}
    /\ answers \subseteq [call : InFlight, ok : BOOLEAN]

Init ==
    /\ healthy = Shard
    /\ circuit = [s \in Shard |-> Fresh("closed")]
    /\ used = <<>>
    /\ target = [c \in {} |-> "nothing"]
    /\ over = {}
    /\ answers = {}

----------------------------------------------------------------------------
(***************************************************************************)
(* One circuit `k'.                                                        *)
(***************************************************************************)
\* Probes in flight count against the limit.
Admits(k) ==
    \/ k.mode = "closed"
    \/ k.mode = "half-open" /\ k.passed + Cardinality(k.current) < Probes

CountClosed(k, ok) ==
    LET older == {age \in 1..(Window - 1) : age - 1 \in k.failures}
        failures == IF ok THEN older ELSE older \cup {0}
    IN  IF Cardinality(failures) >= Threshold
        THEN Fresh("open") ELSE [k EXCEPT !.failures = failures]

CountProbe(k, ok) ==
    IF ~ok THEN Fresh("open")
    ELSE IF k.passed + 1 = Probes THEN Fresh("closed")
    ELSE [k EXCEPT !.passed = @ + 1]

\* A late result describes the past, and is ignored.
Count(k, c, ok) ==
    LET rest == [k EXCEPT !.current = @ \ {c}]
    IN  IF c \notin k.current THEN k
        ELSE IF k.mode = "closed" THEN CountClosed(rest, ok)
        ELSE CountProbe(rest, ok)

----------------------------------------------------------------------------
(***************************************************************************)
(* The breaker.                                                            *)
(***************************************************************************)
Put(s, k) == circuit' = [circuit EXCEPT ![s] = k]

\* A new shard evicts one from a full table: the least recently called, or any
\* whose circuit has nothing to lose. Evicting another could keep the circuit
\* of a popular shard from opening, or from staying open.
IsIdle(t) == circuit[t] = Fresh("closed")
Evictions(s) ==
    IF s \in Tracked \/ Len(used) < MaxShards THEN {{}}
    ELSE {{t} : t \in {u \in Tracked : u = Head(used) \/ IsIdle(u)}}

Use(s, evicted) ==
    used' = Append(SelectSeq(used, LAMBDA t : t \notin {s} \cup evicted), s)

\* The circuit admits the call, and the breaker forwards it.
Begin(c, s) ==
    /\ c \notin InFlight \cup over
    /\ Admits(circuit[s])
    /\ \E evicted \in Evictions(s) :
        /\ Use(s, evicted)
        /\ circuit' = [t \in Shard |->
            IF t \in evicted THEN Fresh("closed")
            ELSE IF t = s THEN [circuit[s] EXCEPT !.current = @ \cup {c}]
            ELSE circuit[t]]
    /\ target' = [d \in InFlight \cup {c} |-> IF d = c THEN s ELSE target[d]]
    /\ UNCHANGED <<healthy, over, answers>>

\* The call fails fast, and is not counted as a failure. It does count as a
\* use, so the open circuit of a popular shard is not evicted.
Reject(c, s) ==
    /\ c \notin InFlight \cup over
    /\ ~Admits(circuit[s])
    /\ Use(s, {})
    /\ over' = over \cup {d \in {c} : d \in Once}
    /\ UNCHANGED <<healthy, circuit, target, answers>>

\* A call ends exactly once. If that leaves its circuit with nothing to lose,
\* the breaker may evict it at once.
End(c, ok) ==
    /\ c \in InFlight
    /\ Put(target[c], Count(circuit[target[c]], c, ok))
    /\ target' = [d \in InFlight \ {c} |-> target[d]]
    /\ over' = over \cup {d \in {c} : d \in Once}
    /\ answers' = {answer \in answers : answer.call # c}
    /\ \/ UNCHANGED used
       \/ /\ circuit'[target[c]] = Fresh("closed")
          /\ used' = SelectSeq(used, LAMBDA t : t # target[c])
    /\ UNCHANGED healthy

\* The breaker receives the shard's reply.
Result(c, ok) ==
    /\ [call |-> c, ok |-> ok] \in answers
    /\ End(c, ok)

\* A call that is slow or lost counts as a failure.
Timeout(c) ==
    /\ c \in InFlight /\ target[c] \notin Steady
    /\ End(c, FALSE)

\* The cool-down ends, and the circuit becomes half-open.
CoolDown(s) ==
    /\ circuit[s].mode = "open"
    /\ Put(s, Fresh("half-open"))
    /\ UNCHANGED <<healthy, used, target, over, answers>>

\* The breaker has no durable state.
Crash ==
    /\ circuit' = [s \in Shard |-> Fresh("closed")]
    /\ used' = <<>>
    /\ target' = [c \in {} |-> "nothing"]
    /\ over' = over \cup (Once \cap InFlight)
    /\ answers' = {}
    /\ UNCHANGED healthy

----------------------------------------------------------------------------
(***************************************************************************)
(* The service.                                                            *)
(***************************************************************************)
\* The shard replies, with an error if it is failing.
Serve(c) ==
    /\ c \in InFlight
    /\ answers' = answers \cup {[call |-> c, ok |-> target[c] \in healthy]}
    /\ UNCHANGED <<healthy, circuit, used, target, over>>

Fail(s) ==
    /\ s \in healthy \ Steady
    /\ healthy' = healthy \ {s}
    /\ UNCHANGED <<circuit, used, target, over, answers>>

Recover(s) ==
    /\ s \notin healthy
    /\ healthy' = healthy \cup {s}
    /\ UNCHANGED <<circuit, used, target, over, answers>>

----------------------------------------------------------------------------
Next ==
    \/ \E c \in Call, s \in Shard : Begin(c, s) \/ Reject(c, s)
    \/ \E c \in Call, ok \in BOOLEAN : Result(c, ok)
    \/ \E c \in Call : Timeout(c) \/ Serve(c)
    \/ \E s \in Shard : CoolDown(s) \/ Fail(s) \/ Recover(s)
    \/ Crash

Spec == Init /\ [][Next]_vars

============================================================================
