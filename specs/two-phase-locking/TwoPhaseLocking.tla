-------------------------- MODULE TwoPhaseLocking --------------------------
(***************************************************************************)
(* Two-phase locking (Eswaran et al., CACM 19(11), 1976).  A transaction   *)
(* locks what it reads and writes, and keeps all locks until it ends.      *)
(* That is the strict kind of Bernstein, Hadzilacos and Goodman (1987);    *)
(* others call it rigorous.  Many transactions may read a key at once, or  *)
(* one may write it.  The others wait in a queue.                          *)
(*                                                                         *)
(* A lock is on keys, whether they exist or not. So a scan also locks the  *)
(* gaps between the keys that it finds, and no transaction can insert a    *)
(* phantom.                                                                *)
(*                                                                         *)
(* A request that would close a cycle in the wait-for graph aborts one of  *)
(* its members; WoundWait.tla has the alternative.  A client may fail at   *)
(* any time, so the store has an idle timeout (Expire).                    *)
(*                                                                         *)
(* Not here: values, and what is read (LockingHistory.tla has it), and the *)
(* messages between clients and the store.  A transaction that was aborted *)
(* leaves no trace, and may run again.  So may one that has only read.     *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Tx,
  Key,
  Range,  \* sets of keys that one access may read
  MaxCrash

ASSUME Range \subseteq SUBSET Key

VARIABLES
  up,
  log,        \* durable: the commits in their order, [tx, keys]
  shared,     \* [Tx -> keys on which it holds a shared lock]
  exclusive,  \* [Tx -> keys on which it holds an exclusive lock]
  queue,      \* the blocked requests in order, [tx, mode, keys]
  crashes

locks == <<shared, exclusive, queue>>
vars == <<up, log, locks, crashes>>

Request == [tx : Tx, mode : {"read", "write"}, keys : SUBSET Key]

TypeOK ==
  /\ up \in BOOLEAN
  /\ \A i \in DOMAIN log : log[i].tx \in Tx /\ log[i].keys \subseteq Key
  /\ shared \in [Tx -> SUBSET Key]
  /\ exclusive \in [Tx -> SUBSET Key]
  /\ \A i \in DOMAIN queue : queue[i] \in Request
  /\ crashes \in 0 .. MaxCrash

Init ==
  /\ up = TRUE
  /\ log = << >>
  /\ shared = [t \in Tx |-> {}]
  /\ exclusive = [t \in Tx |-> {}]
  /\ queue = << >>
  /\ crashes = 0

----------------------------------------------------------------------------
(***************************************************************************)
(* The wait-for graph.                                                     *)
(***************************************************************************)
Elements(s) == {s[i] : i \in DOMAIN s}
Waiting == {r.tx : r \in Elements(queue)}
Holding == {t \in Tx : shared[t] \cup exclusive[t] # {}}
Committed == {entry.tx : entry \in Elements(log)}

\* t can do its next step: it does not wait, and has not committed.
CanStep(t) == up /\ t \notin Waiting /\ t \notin Committed

\* A transaction asks only for locks that it does not have.
LockRequest(t, mode, keys) ==
  [tx |-> t, mode |-> mode,
   keys |-> keys \ (exclusive[t] \cup IF mode = "read" THEN shared[t] ELSE {})]

\* Two locks on a key conflict if one of them is exclusive.
Holders(r) ==
  {u \in Tx \ {r.tx} :
     r.keys \cap (exclusive[u] \cup IF r.mode = "write" THEN shared[u] ELSE {})
       # {}}

Conflict(r, s) == r.keys \cap s.keys # {} /\ "write" \in {r.mode, s.mode}

\* An upgrade: the transaction has read the key, and now wants to write it.
Upgrades(r) == r.mode = "write" /\ r.keys \subseteq shared[r.tx]

\* A request passes a conflicting one that waits for its transaction anyway:
\* any place behind that one closes a cycle.  But a write that is no upgrade
\* does not if the key has readers.  They could upgrade and pass in turn, and
\* so starve a scan.
Passes(r, s) ==
  /\ r.tx \in Holders(s)
  /\ Conflict(r, s)
  /\ Upgrades(r) \/ \A u \in Tx : r.keys \cap shared[u] = {}

Queued(r) ==
  LET places == {i \in DOMAIN queue : Passes(r, queue[i])} \cup {Len(queue) + 1}
      i == CHOOSE j \in places : \A k \in places : j <= k
  IN  SubSeq(queue, 1, i - 1) \o <<r>> \o SubSeq(queue, i, Len(queue))

\* Requests are granted in FIFO order, so that a stream of readers cannot starve
\* a writer.
Ahead(q, r) ==
  LET i == CHOOSE j \in DOMAIN q : q[j] = r
  IN  {q[j].tx : j \in {k \in 1 .. i - 1 : Conflict(q[k], r)}}

WaitsFor(q, r) == Holders(r) \cup Ahead(q, r)

\* Each transaction in D waits for another one in D, and is waited for by one.
IsCycle(q, D) ==
  LET members == {r \in Elements(q) : r.tx \in D}
  IN  /\ \A r \in members : WaitsFor(q, r) \cap D # {}
      /\ D \subseteq UNION {WaitsFor(q, r) : r \in members}

Cycles(q) ==
  {D \in SUBSET {r.tx : r \in Elements(q)} \ {{}} : IsCycle(q, D)}

Deadlocked(q) == Cycles(q) # {}

ClosesCycle(r) == Deadlocked(Queued(r))

\* The long-duration read locks, which are held until the end: all.  A store
\* that keeps none has degree 2 of Gray et al. (1976), which is read committed.
LongReadLocks(keys) == keys

(***************************************************************************)
(* The locks after t has ended.  Requests that waited for t alone get      *)
(* theirs in the same step.                                                *)
(***************************************************************************)
Granted(t) ==
  {r \in Elements(queue) : r.tx # t /\ WaitsFor(queue, r) \subseteq {t}}

GrantedKeys(t, u, mode) ==
  UNION {r.keys : r \in {s \in Granted(t) : s.tx = u /\ s.mode = mode}}

SharedAfter(t) ==
  [u \in Tx |->
     IF u = t THEN {}
     ELSE (shared[u] \ GrantedKeys(t, u, "write"))
            \cup LongReadLocks(GrantedKeys(t, u, "read"))]

ExclusiveAfter(t) ==
  [u \in Tx |->
     IF u = t THEN {} ELSE exclusive[u] \cup GrantedKeys(t, u, "write")]

QueueAfter(t) ==
  LET Stays(r) == r.tx # t /\ r \notin Granted(t) IN SelectSeq(queue, Stays)

----------------------------------------------------------------------------
(***************************************************************************)
(* Locks.                                                                  *)
(***************************************************************************)
Read(t, keys) ==
  LET r == LockRequest(t, "read", keys) IN
  /\ CanStep(t)
  /\ r.keys # {}
  /\ WaitsFor(Queued(r), r) = {}
  /\ shared' = [shared EXCEPT ![t] = @ \cup LongReadLocks(r.keys)]
  /\ UNCHANGED <<up, log, exclusive, queue, crashes>>

\* A shared lock is upgraded to an exclusive one.
Write(t, k) ==
  LET r == LockRequest(t, "write", {k}) IN
  /\ CanStep(t)
  /\ r.keys # {}
  /\ WaitsFor(Queued(r), r) = {}
  /\ shared' = [shared EXCEPT ![t] = @ \ r.keys]
  /\ exclusive' = [exclusive EXCEPT ![t] = @ \cup r.keys]
  /\ UNCHANGED <<up, log, queue, crashes>>

Wait(t, mode, keys) ==
  LET r == LockRequest(t, mode, keys) IN
  /\ CanStep(t)
  /\ WaitsFor(Queued(r), r) # {}
  /\ ~ClosesCycle(r)
  /\ queue' = Queued(r)
  /\ UNCHANGED <<up, log, shared, exclusive, crashes>>

\* The request would close a cycle, so some transaction on it is aborted.  If
\* that is not t, then t makes its request again.
BreakDeadlock(t, mode, keys) ==
  LET r == LockRequest(t, mode, keys) IN
  /\ CanStep(t)
  /\ ClosesCycle(r)
  /\ \E victim \in UNION Cycles(Queued(r)) :
       /\ shared' = SharedAfter(victim)
       /\ exclusive' = ExclusiveAfter(victim)
       /\ queue' = QueueAfter(victim)
  /\ UNCHANGED <<up, log, crashes>>

(***************************************************************************)
(* Commit and abort.                                                       *)
(***************************************************************************)
\* The writes are durable before another transaction gets the locks.
Commit(t) ==
  /\ CanStep(t)
  /\ t \in Holding
  /\ log' = IF exclusive[t] = {} THEN log
            ELSE Append(log, [tx |-> t, keys |-> exclusive[t]])
  /\ shared' = SharedAfter(t)
  /\ exclusive' = ExclusiveAfter(t)
  /\ queue' = QueueAfter(t)
  /\ UNCHANGED <<up, crashes>>

\* The client gives up, perhaps while it waits.
Abort(t) ==
  /\ t \in Holding \cup Waiting
  /\ shared' = SharedAfter(t)
  /\ exclusive' = ExclusiveAfter(t)
  /\ queue' = QueueAfter(t)
  /\ UNCHANGED <<up, log, crashes>>

\* The idle timeout.
Expire(t) ==
  /\ t \in Holding \ Waiting
  /\ shared' = SharedAfter(t)
  /\ exclusive' = ExclusiveAfter(t)
  /\ queue' = QueueAfter(t)
  /\ UNCHANGED <<up, log, crashes>>

(***************************************************************************)
(* Faults.  Locks are in memory only.                                      *)
(***************************************************************************)
Crash ==
  /\ up
  /\ crashes < MaxCrash
  /\ up' = FALSE
  /\ shared' = [t \in Tx |-> {}]
  /\ exclusive' = [t \in Tx |-> {}]
  /\ queue' = << >>
  /\ crashes' = crashes + 1
  /\ UNCHANGED log

Restart ==
  /\ ~up
  /\ up' = TRUE
  /\ UNCHANGED <<log, locks, crashes>>

----------------------------------------------------------------------------
Access == {<<"read", keys>> : keys \in Range}
            \cup {<<"write", {k}>> : k \in Key}

Next ==
  \/ \E t \in Tx :
       \/ \E keys \in Range : Read(t, keys)
       \/ \E k \in Key : Write(t, k)
       \/ \E a \in Access : Wait(t, a[1], a[2]) \/ BreakDeadlock(t, a[1], a[2])
       \/ Commit(t) \/ Abort(t) \/ Expire(t)
  \/ Crash \/ Restart

\* Clients need not do anything: the idle timeout is enough.
Fairness == \A t \in Tx : WF_vars(Expire(t))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
\* An exclusive lock excludes all other locks on its key.
LockCompatibilityInv ==
  \A t, u \in Tx :
    t # u => exclusive[t] \cap (shared[u] \cup exclusive[u]) = {}

\* The wait-for graph has no cycle.
NoDeadlockInv == ~Deadlocked(queue)

\* Every request in the queue waits for another transaction: none was
\* overlooked when locks became free.
NoLostWakeupInv == \A r \in Elements(queue) : WaitsFor(queue, r) # {}

WaitEndsProp == \A t \in Tx : t \in Waiting ~> t \notin Waiting

=============================================================================
