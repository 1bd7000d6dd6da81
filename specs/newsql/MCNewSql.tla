------------------------------ MODULE MCNewSql ------------------------------
(***************************************************************************)
(* Small sets of transactions for NewSql, and the rules that the Broken    *)
(* configurations remove.  Keys 1 and 2 are on different shards.           *)
(***************************************************************************)
EXTENDS NewSqlProperties

Txn(id, reads, writes) ==
    [id |-> id, reads |-> reads, writes |-> writes, stale |-> 0]

Both == Txn("a#1", {}, {1, 2})
Reader == Txn("b#1", {1, 2}, {})

WriterAndReader == {Both, Reader}
Writer == {Both}
TwoWriters == {Txn("a#1", {}, {1}), Txn("b#1", {}, {2})}
WriteSkew == {Txn("a#1", {1}, {2}), Txn("b#1", {2}, {1})}
Increments == {Txn("a#1", {1}, {1}), Txn("b#1", {1}, {1})}
Transfer == {Txn("a#1", {2}, {1, 2})}
TwoWritersAndReader == {Txn("a#1", {}, {1}), Reader, Txn("c#1", {}, {2})}
OneKey == {Txn("a#1", {}, {1}), Txn("b#1", {1}, {})}
Contended == {Txn("a#1", {2}, {2}), Txn("b#1", {}, {1, 2})}
TwoAttempts == {Txn(id, {2}, {1, 2}) : id \in {"a#1", "a#2"}}

AnyRequest ==
    [id : STRING, reads : SUBSET Key, writes : SUBSET Key, stale : Nat]

\* For refinement, where time ends: the last commit wait is never over, so the
\* code need not decide.
RefineSpec ==
    /\ Spec
    /\ WF_vars(\E t \in txns, h \in Shard : Resolve(t, h))
    /\ WF_vars(\E t \in txns, h \in Shard : t.began < now /\ Release(t, h))

\* Reachable: a commit is decided, and a shard has not applied it yet.
DebugInDoubt == ~(committed # {} /\ resolved # {} /\ prepared # {})

\* Reachable: a read-only transaction passes a writer that holds its locks.
DebugReadPassesWriter ==
    \A x \in snapshots, p \in prepared : x.shard # p.shard \/ x.ts = 0

-----------------------------------------------------------------------------
Always(a) == TRUE
Always2(a, b) == TRUE
Never2(a, b) == FALSE

\* The leader does not check that the read locks are still held.  The
\* transaction has read the initial values.
PrepareWithoutLocks(t, h) ==
    /\ IsActive(t, h)
    /\ At(locks, t, h) # {} \/ Versions(h) # {}
    /\ ~IsWriteLocked(WritesAt(t, h)) /\ ~IsReadLocked(WritesAt(t, h), t)
    /\ prepared' = prepared \cup
          {[tx |-> t, shard |-> h, ts |-> closed[h] + 1,
            seen |-> UNION {x.seen : x \in At(locks, t, h)}]}
    /\ locks' = locks \ At(locks, t, h)
    /\ UNCHANGED <<now, txns, resolved, closed, committed, aborted, snapshots>>

\* A new leader does not take the locks of the prepared transactions.
NeverLocked(keys) == FALSE

\* A participant in doubt presumes an abort, as when the coordinator has
\* forgotten a commit too early.
AbortAllowed(t) == {c.ts : c \in CommitOf(t)} \cup {0}

\* Only the client finishes a commit, and it may crash.
NoTimeoutSpec == Spec /\ WF_vars(\E t \in txns, h \in Shard : Resolve(t, h))

=============================================================================
