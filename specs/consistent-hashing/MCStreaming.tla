----------------------------- MODULE MCStreaming -----------------------------
(***************************************************************************)
(* The bug that MCStreamingBrokenOneStream.cfg plants.                     *)
(***************************************************************************)
EXTENDS Streaming

\* A node is ready as soon as one stream has ended.
ReadyAfterOneStream(n) ==
    /\ Unfinished(n) # sources[n]
    /\ ready' = ready \cup {n}
    /\ UNCHANGED <<known, sources, cursor, batches>>

============================================================================
