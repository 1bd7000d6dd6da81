--------------------------- MODULE MCCheckQuorum ---------------------------
(***************************************************************************)
(* The faulty definitions that the MCCheckQuorumBroken*.cfg substitute.    *)
(***************************************************************************)
EXTENDS CheckQuorum

Never == FALSE

\* A primary sends heartbeats, whether it can acknowledge or not.
NeverReport(n) == FALSE

\* The stalled primary is fenced together with its backups.
Anybody(n) == TRUE

============================================================================
