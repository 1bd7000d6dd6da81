------------------------------- MODULE NewSql -------------------------------
(***************************************************************************)
(* Transactions across shards, as in Spanner (Corbett et al., OSDI 2012,   *)
(* section 4): two-phase locking, two-phase commit, multiversion reads     *)
(* without locks, and commit wait.  It stands on two other layers:         *)
(*                                                                         *)
(* - Each shard is a linearizable log (specs/raft), so a log entry is one  *)
(*   atomic action.  A change of leader loses only the read locks.         *)
(* - A clock gives intervals that contain the true time                    *)
(*   (specs/clock-sync/TrueTime.tla).  See IsLatest and HasPassed.         *)
(*                                                                         *)
(* Not modelled: messages, since each only reports a fact that stays true; *)
(* the queue for a lock, where an action is simply not enabled; and the    *)
(* choice of victims, since Release and Abort may happen at any time.      *)
(* A value is named by the transaction that wrote it.                      *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Key,         \* numbers
    Split,       \* the keys at which the second and later shards begin
    Request,     \* the transactions: [id, reads, writes, stale]
    Instant,     \* the values of the true time
    Timestamp,   \* the timestamps that clocks may give
    Skew         \* how far clocks are outside their bound; 0 if correct

ASSUME Split \subseteq Key /\ Skew \in Nat

VARIABLES
    now,         \* the true time
    txns,        \* the requests that have begun, with the time `began`
    locks,       \* [tx, shard, seen]: read locks in a leader's memory
    prepared,    \* [tx, shard, seen, ts]: all locks are in the log
    resolved,    \* [tx, shard, ts]: the outcome is applied; 0 is an abort
    closed,      \* closed[h]: h prepares only above this timestamp
    committed,   \* [tx, seen, ts, at]: the coordinators' commit records
    aborted,     \* the transactions that their coordinator has aborted
    snapshots    \* [tx, shard, seen, ts, at]: reads without locks

vars == <<now, txns, locks, prepared, resolved, closed, committed, aborted,
          snapshots>>

Max(a, b) == IF a > b THEN a ELSE b

Shard == 1..(Cardinality(Split) + 1)
ShardOf(k) == 1 + Cardinality({first \in Split : first <= k})
ShardsOf(t) == {ShardOf(k) : k \in t.reads \cup t.writes}
ReadsAt(t, h) == {k \in t.reads : ShardOf(k) = h}
WritesAt(t, h) == {k \in t.writes : ShardOf(k) = h}

\* The records of S for this transaction and shard.
At(S, t, h) == {x \in S : x.tx = t /\ x.shard = h}

\* For each of the keys, the last writer in S up to the timestamp.
Snapshot(S, keys, ts) ==
    UNION {LET V == {v \in S : k \in v.tx.writes /\ v.ts \in 1..ts}
           IN {<<k, v.tx.id>> : v \in {w \in V : \A u \in V : u.ts <= w.ts}}
           : k \in keys}

Versions(h) == {v \in resolved : v.shard = h}

TypeOK ==
    /\ now \in Instant /\ closed \in [Shard -> Nat]
    /\ aborted \subseteq txns
    /\ \A x \in locks \cup prepared \cup snapshots :
          x.tx \in txns /\ x.shard \in ShardsOf(x.tx)

Init ==
    /\ now = 0 /\ closed = [h \in Shard |-> 0]
    /\ txns = {} /\ locks = {} /\ prepared = {} /\ resolved = {}
    /\ committed = {} /\ aborted = {} /\ snapshots = {}

(***************************************************************************)
(* Time                                                                    *)
(***************************************************************************)
Tick(time) ==
    /\ time > now /\ now' = time
    /\ UNCHANGED <<txns, locks, prepared, resolved, closed, committed,
                   aborted, snapshots>>

\* The start rule: ts is at least now().latest, read after t began.
IsLatest(ts, t) == ts >= t.began - t.stale - Skew

\* Commit wait: now().earliest has been greater than ts.
HasPassed(ts) == ts < now + Skew

Begin(r) ==
    /\ \A t \in txns : t.id # r.id
    /\ txns' = txns \cup {[id |-> r.id, reads |-> r.reads, writes |-> r.writes,
                           stale |-> r.stale, began |-> now]}
    /\ UNCHANGED <<now, locks, prepared, resolved, closed, committed,
                   aborted, snapshots>>

(***************************************************************************)
(* Read-write transactions: two-phase locking                              *)
(***************************************************************************)
IsActive(t, h) ==
    /\ t.writes # {} /\ h \in ShardsOf(t)
    /\ At(prepared, t, h) = {} /\ At(resolved, t, h) = {}

IsWriteLocked(keys) ==
    \E p \in prepared : WritesAt(p.tx, p.shard) \cap keys # {}

IsReadLocked(keys, t) ==
    \E x \in locks \cup prepared :
        x.tx # t /\ ReadsAt(x.tx, x.shard) \cap keys # {}

Read(t, h) ==
    /\ IsActive(t, h) /\ ReadsAt(t, h) # {} /\ At(locks, t, h) = {}
    /\ ~IsWriteLocked(ReadsAt(t, h))
    /\ LET seen == Snapshot(Versions(h), ReadsAt(t, h), closed[h])
       IN locks' = locks \cup {[tx |-> t, shard |-> h, seen |-> seen]}
    /\ UNCHANGED <<now, txns, prepared, resolved, closed, committed,
                   aborted, snapshots>>

\* t is wounded, times out, or is abandoned by its client.
Release(t, h) ==
    /\ At(locks, t, h) # {}
    /\ locks' = locks \ At(locks, t, h)
    /\ UNCHANGED <<now, txns, prepared, resolved, closed, committed,
                   aborted, snapshots>>

ChangeLeader(h) ==
    /\ locks' = {x \in locks : x.shard # h}
    /\ UNCHANGED <<now, txns, prepared, resolved, closed, committed,
                   aborted, snapshots>>

(***************************************************************************)
(* Read-write transactions: two-phase commit                               *)
(***************************************************************************)
\* t takes its write locks.  It must still hold its read locks.
Prepare(t, h) ==
    /\ IsActive(t, h)
    /\ ReadsAt(t, h) # {} => At(locks, t, h) # {}
    /\ ~IsWriteLocked(WritesAt(t, h)) /\ ~IsReadLocked(WritesAt(t, h), t)
    /\ prepared' = prepared \cup
          {[tx |-> t, shard |-> h, ts |-> closed[h] + 1,
            seen |-> UNION {x.seen : x \in At(locks, t, h)}]}
    /\ locks' = locks \ At(locks, t, h)
    /\ UNCHANGED <<now, txns, resolved, closed, committed, aborted, snapshots>>

CommitOf(t) == {c \in committed : c.tx = t}
IsUndecided(t) == t.writes # {} /\ t \notin aborted /\ CommitOf(t) = {}
Votes(t) == {p \in prepared : p.tx = t}
IsAfterPrepares(ts, t) == \A p \in Votes(t) : ts >= p.ts

\* From here on the client may learn of the commit.
Commit(t, ts) ==
    /\ IsUndecided(t)
    /\ {p.shard : p \in Votes(t)} = ShardsOf(t)
    /\ IsAfterPrepares(ts, t) /\ IsLatest(ts, t) /\ HasPassed(ts)
    /\ committed' = committed \cup {[tx |-> t, ts |-> ts, at |-> now,
                                     seen |-> UNION {p.seen : p \in Votes(t)}]}
    /\ UNCHANGED <<now, txns, locks, prepared, resolved, closed, aborted,
                   snapshots>>

Abort(t) ==
    /\ IsUndecided(t)
    /\ aborted' = aborted \cup {t}
    /\ UNCHANGED <<now, txns, locks, prepared, resolved, closed, committed,
                   snapshots>>

Outcomes(t) == {c.ts : c \in CommitOf(t)} \cup IF t \in aborted THEN {0} ELSE {}

\* A participant applies the outcome, and releases the locks.
Resolve(t, h) ==
    /\ At(prepared, t, h) # {}
    /\ \E ts \in Outcomes(t) :
          /\ resolved' = resolved \cup {[tx |-> t, shard |-> h, ts |-> ts]}
          /\ closed' = [closed EXCEPT ![h] = Max(@, ts)]
    /\ prepared' = prepared \ At(prepared, t, h)
    /\ UNCHANGED <<now, txns, locks, committed, aborted, snapshots>>

(***************************************************************************)
(* Read-only transactions                                                  *)
(***************************************************************************)
\* A leader closes a timestamp for a read that waits.
Close(h, ts) ==
    /\ ts > closed[h]
    /\ \E t \in txns : t.writes = {} /\ h \in ShardsOf(t)
    /\ closed' = [closed EXCEPT ![h] = ts]
    /\ UNCHANGED <<now, txns, locks, prepared, resolved, committed, aborted,
                   snapshots>>

\* The two halves of the safe time: no later transaction and no prepared one
\* can still commit at or below ts.
IsClosed(h, ts) == ts <= closed[h]
IsResolved(keys, ts) ==
    \A p \in prepared : WritesAt(p.tx, p.shard) \cap keys # {} => ts < p.ts

SnapshotRead(t, h, ts) ==
    /\ t.writes = {} /\ h \in ShardsOf(t) /\ At(snapshots, t, h) = {}
    /\ IsLatest(ts, t) /\ \A x \in snapshots : x.tx = t => x.ts = ts
    /\ IsClosed(h, ts) /\ IsResolved(ReadsAt(t, h), ts)
    /\ snapshots' = snapshots \cup
          {[tx |-> t, shard |-> h, ts |-> ts, at |-> now,
            seen |-> Snapshot(Versions(h), ReadsAt(t, h), ts)]}
    /\ UNCHANGED <<now, txns, locks, prepared, resolved, closed, committed,
                   aborted>>

Next ==
    \/ \E time \in Instant : Tick(time)
    \/ \E r \in Request : Begin(r)
    \/ \E t \in txns, h \in Shard :
          \/ Read(t, h) \/ Prepare(t, h) \/ Resolve(t, h) \/ Release(t, h)
          \/ \E ts \in Timestamp : SnapshotRead(t, h, ts)
    \/ \E t \in txns : Abort(t) \/ \E ts \in Timestamp : Commit(t, ts)
    \/ \E h \in Shard : ChangeLeader(h) \/ \E ts \in Timestamp : Close(h, ts)

Spec == Init /\ [][Next]_vars

\* Timeouts, which need a majority in each shard.  Clients may stop for good.
Fairness ==
    /\ WF_vars(\E t \in txns : Votes(t) # {} /\ Abort(t))
    /\ WF_vars(\E t \in txns, h \in Shard : Resolve(t, h))
    /\ WF_vars(\E t \in txns, h \in Shard : Release(t, h))

FairSpec == Spec /\ Fairness

=============================================================================
