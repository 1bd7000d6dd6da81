----------------------------- MODULE MCGoodput -----------------------------
(***************************************************************************)
(* The faulty definitions that MCGoodputBroken*.cfg substitute.            *)
(***************************************************************************)
EXTENDS Goodput

\* The limit counts queueing time as latency. A long queue lowers the limit,
\* which makes the queue longer.
LatencyWithWait(waited) == waited + TicksInside

\* The queue stays FIFO.
Never == FALSE

=============================================================================
