------------------------- MODULE InvalidationDaemon -------------------------
(***************************************************************************)
(* The daemon that reads the commit log and invalidates what was written   *)
(* (Nishtala et al., NSDI 2013, section 4.1).  LeaseCache.tla assumes that *)
(* the last write of a key is invalidated in the end.  This module shows   *)
(* how, for many keys: a key stays due until the cache has confirmed its   *)
(* last write.                                                             *)
(*                                                                         *)
(* The writes of a key are numbered.  The daemon's state is durable, so a  *)
(* crash changes nothing.  Not modelled: values, leases, and the           *)
(* invalidations that writers send themselves.                             *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Keys,        \* the number of keys
    MaxWrite     \* a bound: the writes of each key

VARIABLES
    written,     \* written[k]: the last write of k
    due,         \* the keys that the daemon must still invalidate
    requested,   \* requested[k]: the last write that the daemon has sent
    confirmed    \* confirmed[k]: the last write that the cache has confirmed

vars == <<written, due, requested, confirmed>>

Key == 1..Keys

TypeOK ==
    /\ written \in [Key -> 0..MaxWrite]
    /\ due \subseteq Key
    /\ \A k \in Key : confirmed[k] <= requested[k] /\ requested[k] <= written[k]

Init ==
    /\ written = [k \in Key |-> 0]
    /\ due = {}
    /\ requested = [k \in Key |-> 0]
    /\ confirmed = [k \in Key |-> 0]

Write(k) ==
    /\ written[k] < MaxWrite
    /\ written' = [written EXCEPT ![k] = @ + 1]
    /\ due' = due \cup {k}
    /\ UNCHANGED <<requested, confirmed>>

InvalidateDue(k) ==
    /\ k \in due
    /\ requested' = [requested EXCEPT ![k] = written[k]]
    /\ UNCHANGED <<written, due, confirmed>>

\* The cache deletes the key.  An old request may arrive at any time.
Invalidate(k, write) ==
    /\ write \in 1..requested[k]
    /\ confirmed' = [confirmed EXCEPT ![k] = IF write > @ THEN write ELSE @]
    /\ UNCHANGED <<written, due, requested>>

\* The confirmation of an earlier write does not count.
NoteInvalidated(k) ==
    /\ k \in due
    /\ confirmed[k] = written[k]
    /\ due' = due \ {k}
    /\ UNCHANGED <<written, requested, confirmed>>

Next ==
    \E k \in Key :
        \/ Write(k) \/ InvalidateDue(k) \/ NoteInvalidated(k)
        \/ \E write \in 1..MaxWrite : Invalidate(k, write)

Spec == Init /\ [][Next]_vars

Fairness ==
    \A k \in Key :
        /\ WF_vars(InvalidateDue(k))
        /\ WF_vars(Invalidate(k, requested[k]))
        /\ WF_vars(NoteInvalidated(k))

FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
\* A key whose last write is not confirmed is due.
NoWriteForgottenInv == \A k \in Key : confirmed[k] < written[k] => k \in due

\* When the writes are over, the daemon has nothing left to do.
DaemonRestsProp == <>[](due = {})

============================================================================
