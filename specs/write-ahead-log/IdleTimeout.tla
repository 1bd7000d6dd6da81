---------------------------- MODULE IdleTimeout ----------------------------
(***************************************************************************)
(* WriteAheadLog with an idle timeout.  A client may fail, or its abort    *)
(* may be lost, so the store itself aborts a transaction that stays        *)
(* active.  Without durations, that is fairness of Abort.                  *)
(***************************************************************************)
EXTENDS WriteAheadLogProperties

Timeout == \A t \in Tx : WF_vars(Abort(t))

TimeoutSpec == Spec /\ Timeout

\* Every transaction ends and releases its locks, unless the log is full.
LocksReleasedProp ==
  \A t \in Tx : IsOpen(t) ~> (~IsOpen(t) \/ (mode = "running" /\ ~CanAppend))

=============================================================================
