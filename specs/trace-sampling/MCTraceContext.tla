--------------------------- MODULE MCTraceContext ---------------------------
(***************************************************************************)
(* Call trees for model checking TraceContext, and the bugs that the       *)
(* Broken configurations plant.                                            *)
(***************************************************************************)
EXTENDS TraceContext

\* The gateway calls a service, which calls a second and queues for a third.
Fork == {{1, 2, 5, 7}}
Chain == {{1, 2, 5}}
Short == {{1, 2}, {1, 4}}
Trees == {{1, 2}, {1, 2, 5, 7}, {1, 2, 5, 6}, {1, 4, 11}, {1, 2, 7, 22}}

\* The ring prefers c1 for the trace that is compared with the code.
FirstOwner(t) == IF "c1" \in members THEN {"c1"} ELSE members

\* Reachable: a span goes to a collector that has left the ring.
DebugDraining ==
    \A x \in exported : x.collector \in members \/ x.span # 7

-----------------------------------------------------------------------------
\* The broker drops the headers, so the consumer starts a trace of its own.
WithoutHeaders(m) == [m EXCEPT !.trace = 0, !.parent = 0]

\* A service ignores the sampled flag.
AlwaysRecorded(m) == m.sampled \/ m.span # 1

\* Each service looks up the collector in the current ring.
ByCurrentRing(m) == Owners(m.trace)

\* A span is shown below the last one that started before it.  The clock of
\* span 5 is behind.
Start(n) == IF n = 5 THEN 15 ELSE 10 * n
ByStart(S, x) ==
    LET earlier == {y.span : y \in {z \in S : Start(z.span) < Start(x.span)}}
    IN IF ~LooksComplete(S) THEN x.parent
       ELSE IF earlier = {} THEN 0
       ELSE CHOOSE n \in earlier : \A k \in earlier : Start(k) <= Start(n)

=============================================================================
