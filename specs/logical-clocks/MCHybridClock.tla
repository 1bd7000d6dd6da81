--------------------------- MODULE MCHybridClock ---------------------------
(***************************************************************************)
(* For the models in MCHybridClock*.cfg: the bugs that the                 *)
(* MCHybridClockBroken*.cfg put in place of a definition.                  *)
(***************************************************************************)
EXTENDS HybridClock

\* A process accepts any time in a message. So one faulty clock moves all
\* others forward.
AcceptAnyTime(p, heard) == TRUE

\* The hybrid clock is not on disk, and the physical one was set back.
RestartLosingClock(p) ==
    /\ hybrid' = [hybrid EXCEPT ![p] = [time |-> 0, count |-> 0]]
    /\ UNCHANGED <<now, sent>>

============================================================================
