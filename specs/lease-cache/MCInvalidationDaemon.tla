------------------------ MODULE MCInvalidationDaemon ------------------------
(***************************************************************************)
(* The bug that MCInvalidationDaemonBrokenAnyWrite.cfg plants.             *)
(***************************************************************************)
EXTENDS InvalidationDaemon

\* A confirmation names only the key, so that of an earlier write counts.
NoteAnyWrite(k) ==
    /\ k \in due
    /\ confirmed[k] > 0
    /\ due' = due \ {k}
    /\ UNCHANGED <<written, requested, confirmed>>

============================================================================
