---------------------------- MODULE TraceContext ----------------------------
(***************************************************************************)
(* Context propagation and head sampling (Sigelman et al., Dapper, 2010;   *)
(* W3C Trace Context).  The gateway decides whether a trace is recorded    *)
(* and which collector gets it.  Every call and every queued job carries   *)
(* both decisions to the next service.                                     *)
(*                                                                         *)
(* Messages stay in their sets, so they can be lost, duplicated and        *)
(* delayed.  A service that crashes or is overloaded, and a full queue,    *)
(* only keep steps from being taken.  Headers are records here; their text *)
(* is checked by a property test.                                          *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Trace,      \* the traces
    Tree,       \* the possible call trees, each a set of spans
    Collector   \* the collectors that may be on the ring

VARIABLES
    members,    \* the collectors that are on the ring
    calls,      \* the contexts that have been sent to services
    queued,     \* the contexts that have been sent to the broker
    exported    \* the spans that have been sent to collectors

vars == <<members, calls, queued, exported>>

\* Span 1 is the root.  Span n calls 3n - 1 and 3n, and queues 3n + 1.
Parent(n) == (n + 1) \div 3
IsQueued(n) == n % 3 = 1
Span == UNION Tree
Children(m) == {n \in m.tree : Parent(n) = m.span}
Rings == (SUBSET Collector) \ {{}}

TypeOK ==
    /\ members \in Rings
    /\ \A m \in calls \cup queued :
          m.tree \in Tree /\ m.span \in m.tree /\ m.collector \in Collector
    /\ \A x \in exported : x.span \in Span /\ x.collector \in Collector

Init == members \in Rings /\ calls = {} /\ queued = {} /\ exported = {}

(***************************************************************************)
(* The gateway                                                             *)
(***************************************************************************)
\* Collectors join and leave.
Reconfigure(ring) ==
    /\ members' = ring
    /\ UNCHANGED <<calls, queued, exported>>

\* The hash of the trace ID picks one of these.
Owners(t) == members

StartTrace(t, tree, sampled, c) ==
    /\ c \in Owners(t) /\ \A m \in calls : m.trace # t
    /\ calls' = calls \cup {[trace |-> t, tree |-> tree, span |-> 1,
                             parent |-> 0, sampled |-> sampled,
                             collector |-> c]}
    /\ UNCHANGED <<members, queued, exported>>

(***************************************************************************)
(* Services and the broker                                                 *)
(***************************************************************************)
IsSent(t, n) == \E m \in calls \cup queued : m.trace = t /\ m.span = n

\* The parent of span n passes its context on.
Inject(t, n) ==
    \E m \in calls :
        /\ m.trace = t /\ n \in Children(m)
        /\ \A k \in Children(m) : k < n => IsSent(t, k)
        /\ LET child == [m EXCEPT !.span = n, !.parent = m.span]
           IN IF IsQueued(n)
              THEN queued' = queued \cup {child} /\ UNCHANGED calls
              ELSE calls' = calls \cup {child} /\ UNCHANGED queued
        /\ UNCHANGED <<members, exported>>

Carried(m) == m

Deliver(t, n) ==
    \E m \in queued :
        /\ m.trace = t /\ m.span = n
        /\ calls' = calls \cup {Carried(m)}
        /\ UNCHANGED <<members, queued, exported>>

IsRecorded(m) == m.sampled
Destinations(m) == {m.collector}

\* A span ends when its calls have returned or timed out, and is exported.
EndSpan(t, n) ==
    \E m \in calls :
        /\ m.trace = t /\ m.span = n /\ IsRecorded(m)
        /\ \A k \in Children(m) : IsSent(t, k)
        /\ \E c \in Destinations(m) :
              exported' = exported \cup
                  {[trace |-> t, span |-> n, parent |-> m.parent,
                    children |-> Cardinality(Children(m)), collector |-> c]}
        /\ UNCHANGED <<members, calls, queued>>

Propagate ==
    \E t \in Trace, n \in Span : Inject(t, n) \/ Deliver(t, n) \/ EndSpan(t, n)

Next ==
    \/ \E ring \in Rings : Reconfigure(ring)
    \/ \E t \in Trace, tree \in Tree, sampled \in BOOLEAN, c \in Collector :
          StartTrace(t, tree, sampled, c)
    \/ Propagate

Spec == Init /\ [][Next]_vars

\* Nothing is lost.  The sets only grow, so one condition suffices.
FairSpec == Spec /\ WF_vars(Propagate)

(***************************************************************************)
(* The store's view of the spans S that have reached it                    *)
(***************************************************************************)
ShownParent(S, x) == x.parent

LooksComplete(S) ==
    /\ S # {}
    /\ \A x \in S :
          /\ x.span = 1 \/ \E y \in S : y.span = x.parent
          /\ Cardinality({y \in S : y.parent = x.span}) = x.children

(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
Roots == {m \in calls : m.span = 1}
SpansOf(t) == {x \in exported : x.trace = t}

\* Every service continues the trace of its caller, with the same decisions.
ContextPropagatedInv ==
    \A m \in calls \cup queued :
        \E r \in Roots :
            m = [r EXCEPT !.span = m.span, !.parent = Parent(m.span)]

\* No span of an unsampled trace is exported.
HeadDecisionInv == \A r \in Roots : ~r.sampled => SpansOf(r.trace) = {}

\* All spans of a trace go to one collector, however the ring changes.
OneCollectorInv ==
    \A r \in Roots : \A x \in SpansOf(r.trace) : x.collector = r.collector

\* Whichever spans are lost, a trace looks complete exactly if it is.
MissingSpansMarkedInv ==
    \A r \in Roots : \A S \in SUBSET SpansOf(r.trace) :
        LooksComplete(S) <=> {x.span : x \in S} = r.tree

\* Each span is shown below its real parent, so the result has no cycle.
TrueTreeInv ==
    \A t \in Trace : \A x \in SpansOf(t) :
        ShownParent(SpansOf(t), x) = Parent(x.span)

\* If nothing is lost, every span of a sampled trace is exported.
SampledTraceCompletesProp ==
    \A t \in Trace :
        (\E r \in Roots : r.trace = t /\ r.sampled) ~> LooksComplete(SpansOf(t))

=============================================================================
