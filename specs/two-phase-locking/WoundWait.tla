----------------------------- MODULE WoundWait -----------------------------
(***************************************************************************)
(* Strict two-phase locking with wound-wait (Rosenkrantz, Stearns and      *)
(* Lewis, ACM TODS 3(2), 1978).  An older transaction aborts ("wounds")    *)
(* the younger holders of a conflicting lock.  A younger one waits.  So no *)
(* deadlock can form, and no wait-for graph is needed.                     *)
(*                                                                         *)
(* A wounded transaction retries with its first timestamp.  A transaction  *)
(* that has prepared in a two-phase commit cannot be wounded.              *)
(*                                                                         *)
(* Each element of Tx runs one transaction after another, so that an       *)
(* endless stream of them could starve one.  Timestamps are represented by *)
(* their order.  Not modelled: values and the log (LockingHistory.tla).    *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Tx,
  Key,
  Range,       \* sets of keys that one access may read
  Distributed  \* transactions that may prepare before they commit

ASSUME Range \subseteq SUBSET Key /\ Distributed \subseteq Tx

VARIABLES
  status,     \* [Tx -> "idle", "running", "wounded", "prepared"]
  ages,       \* the transactions that are not idle, oldest first
  shared,     \* [Tx -> keys on which it holds a shared lock]
  exclusive,  \* [Tx -> keys on which it holds an exclusive lock]
  waiting     \* the blocked requests, [tx, mode, keys]

locks == <<shared, exclusive, waiting>>
vars == <<status, ages, locks>>

TypeOK ==
  /\ status \in [Tx -> {"idle", "running", "wounded", "prepared"}]
  /\ {ages[i] : i \in DOMAIN ages} = {t \in Tx : status[t] # "idle"}
  /\ shared \in [Tx -> SUBSET Key]
  /\ exclusive \in [Tx -> SUBSET Key]
  /\ \A r \in waiting :
       r \in [tx : Tx, mode : {"read", "write"}, keys : SUBSET Key]

Init ==
  /\ status = [t \in Tx |-> "idle"]
  /\ ages = << >>
  /\ shared = [t \in Tx |-> {}]
  /\ exclusive = [t \in Tx |-> {}]
  /\ waiting = {}

----------------------------------------------------------------------------
(***************************************************************************)
(* The lock table.                                                         *)
(***************************************************************************)
Older(t, u) ==
  \E i, j \in DOMAIN ages : i < j /\ ages[i] = t /\ ages[j] = u

Without(t) == SelectSeq(ages, LAMBDA u : u # t)

IsBlocked(t) == \E r \in waiting : r.tx = t

\* A transaction requests only the locks that it does not hold.
Request(t, mode, keys) ==
  [tx |-> t, mode |-> mode,
   keys |-> keys \ (exclusive[t] \cup IF mode = "read" THEN shared[t] ELSE {})]

Holders(r) ==
  {u \in Tx \ {r.tx} :
     r.keys \cap (exclusive[u] \cup IF r.mode = "write" THEN shared[u] ELSE {})
       # {}}

Conflict(r, s) == r.keys \cap s.keys # {} /\ "write" \in {r.mode, s.mode}

\* The queue is ordered by age.  Not even an upgrade passes an older request.
WaitsFor(r, requests) ==
  Holders(r)
    \cup {s.tx : s \in {q \in requests : Older(q.tx, r.tx) /\ Conflict(q, r)}}

Victims(r) == {u \in Holders(r) : Older(r.tx, u) /\ status[u] # "prepared"}

\* The transactions in `ended` lose their locks and requests.  Every request
\* that nothing else blocks is granted in the same step.
Grant(requests, ended) ==
  LET left == {r \in requests : r.tx \notin ended}
      granted == {r \in left : WaitsFor(r, left) \subseteq ended}
      New(t, mode) ==
        UNION {r.keys : r \in {s \in granted : s.tx = t /\ s.mode = mode}}
  IN  /\ shared' = [t \in Tx |->
           IF t \in ended THEN {}
           ELSE (shared[t] \ New(t, "write")) \cup New(t, "read")]
      /\ exclusive' = [t \in Tx |->
           IF t \in ended THEN {} ELSE exclusive[t] \cup New(t, "write")]
      /\ waiting' = left \ granted

----------------------------------------------------------------------------
(***************************************************************************)
(* Transactions.                                                           *)
(***************************************************************************)
AgesOnRetry(t) == ages

Begin(t) ==
  /\ status[t] \in {"idle", "wounded"}
  /\ status' = [status EXCEPT ![t] = "running"]
  /\ ages' = IF status[t] = "idle" THEN Append(ages, t) ELSE AgesOnRetry(t)
  /\ UNCHANGED locks

Acquire(t, mode, keys) ==
  LET r == Request(t, mode, keys) IN
  /\ status[t] = "running"
  /\ ~IsBlocked(t)
  /\ r.keys # {}
  /\ status' = [u \in Tx |-> IF u \in Victims(r) THEN "wounded" ELSE status[u]]
  /\ Grant(waiting \cup {r}, Victims(r))
  /\ UNCHANGED ages

Prepare(t) ==
  /\ t \in Distributed
  /\ status[t] = "running"
  /\ ~IsBlocked(t)
  /\ status' = [status EXCEPT ![t] = "prepared"]
  /\ UNCHANGED <<ages, locks>>

End(t) ==
  /\ status' = [status EXCEPT ![t] = "idle"]
  /\ ages' = Without(t)
  /\ Grant(waiting, {t})

Commit(t) ==
  /\ status[t] \in {"running", "prepared"}
  /\ ~IsBlocked(t)
  /\ End(t)

\* The client or the coordinator aborts, perhaps while a request is blocked.
Abort(t) ==
  /\ status[t] \in {"running", "prepared"}
  /\ End(t)

\* The idle timeout.
Expire(t) ==
  /\ status[t] = "running"
  /\ ~IsBlocked(t)
  /\ End(t)

\* Locks and timestamps are in memory only.  A store with prepared
\* transactions must restore their locks from its log, which is not modelled.
Crash ==
  /\ \A t \in Tx : status[t] # "prepared"
  /\ ages # << >>
  /\ status' = [t \in Tx |-> "idle"]
  /\ ages' = << >>
  /\ shared' = [t \in Tx |-> {}]
  /\ exclusive' = [t \in Tx |-> {}]
  /\ waiting' = {}

Access == {<<"read", keys>> : keys \in Range}
            \cup {<<"write", {k}>> : k \in Key}

Next ==
  \/ \E t \in Tx :
       \/ \E a \in Access : Acquire(t, a[1], a[2])
       \/ Begin(t) \/ Prepare(t) \/ Commit(t) \/ Abort(t) \/ Expire(t)
  \/ Crash

\* A wounded client retries, and a client that is not blocked commits
\* eventually. Nothing has to abort.
Fairness ==
  \A t \in Tx : WF_vars(status[t] = "wounded" /\ Begin(t)) /\ WF_vars(Commit(t))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
\* An exclusive lock excludes all other locks on its key.
LockCompatibilityInv ==
  \A t, u \in Tx :
    t # u => exclusive[t] \cap (shared[u] \cup exclusive[u]) = {}

\* A transaction waits only for older or prepared ones.  A prepared one does
\* not wait, so there is no deadlock.
WaitsForOlderInv ==
  \A r \in waiting : \A u \in WaitsFor(r, waiting) :
    Older(u, r.tx) \/ status[u] = "prepared"

\* No request stays in the queue although nothing blocks it.
NoLostWakeupInv == \A r \in waiting : WaitsFor(r, waiting) # {}

\* A transaction releases no lock before it ends.
StrictProp ==
  [][\A t \in Tx : status'[t] \in {"running", "prepared"} =>
       /\ exclusive[t] \subseteq exclusive'[t]
       /\ shared[t] \subseteq shared'[t] \cup exclusive'[t]]_vars

\* A prepared transaction is never wounded.
PreparedSurvivesProp ==
  [][\A t \in Tx : status[t] = "prepared" => status'[t] # "wounded"]_vars

\* Every transaction ends, however often it is wounded on the way.
NoStarvationProp == \A t \in Tx : status[t] # "idle" ~> status[t] = "idle"

=============================================================================
