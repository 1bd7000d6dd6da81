---------------------------- MODULE IdleTimeout ----------------------------
(***************************************************************************)
(* SnapshotIsolation with an idle timeout.  A transaction whose client has *)
(* failed keeps its snapshot, and so every later version.  The store       *)
(* therefore aborts it.  Without durations, that is fairness of Abort.     *)
(***************************************************************************)
EXTENDS SnapshotIsolationProperties

NoTimeoutSpec == Spec /\ WF_vars(ForgetReaders)

TimeoutSpec == NoTimeoutSpec /\ \A t \in Tx : WF_vars(Abort(t))

\* Eventually each key has at most one version, and no SIREAD lock.
GarbageCollectedProp ==
  <>[](\A k \in Key : Len(vers[k]) <= 1 /\ siread[k] = 0)

=============================================================================
