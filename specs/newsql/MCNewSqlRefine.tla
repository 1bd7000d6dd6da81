--------------------------- MODULE MCNewSqlRefine ---------------------------
(***************************************************************************)
(* NewSql with the code's policy, for refinement in both directions.       *)
(* NewSql may choose any safe timestamp, and release locks at any moment.  *)
(* The guards here say which of those choices the code makes.  They only   *)
(* restrict Next, so every property of NewSql still holds.                 *)
(***************************************************************************)
EXTENDS MCNewSql

CONSTANTS
    Error,       \* now().latest is this far ahead of the true time
    Timeout,     \* how long a transaction may take to prepare
    Crashing     \* the shards whose leader may crash

Contended == {Txn("a#1", {2}, {2}), Txn("b#1", {}, {1, 2})}

Coordinator(t) == CHOOSE h \in ShardsOf(t) : \A g \in ShardsOf(t) : h <= g

(***************************************************************************)
(* Locks and aborts                                                        *)
(***************************************************************************)
\* The coordinator's log has the decision, so it refuses later requests.
Admitting(t) == ShardsOf(t) \ IF t \in aborted THEN {Coordinator(t)} ELSE {}

MayFail(t) == t.began + Timeout <= now \/ Crashing # {}

\* Wound-wait: only an older writer takes read locks away.  Names break ties.
IsOlder(u, t) == u.began < t.began \/ (u.began = t.began /\ u.id = "a#1")
Wounds(u, t, h) == u # t /\ IsOlder(u, t) /\ u.writes \cap ReadsAt(t, h) # {}

\* A client abandons a transaction only until it asks for the commit.  After
\* that, read locks go with the abort, a failure or a wound.
Releasing(t) ==
    IF (Votes(t) = {} /\ IsUndecided(t)) \/ MayFail(t) THEN Shard
    ELSE {h \in Shard : \/ h \notin Admitting(t)
                        \/ \E u \in txns : Wounds(u, t, h)}

\* A client asks for a commit or an abort only after all its reads.  It may
\* have lost their locks since.
HasRead(t) ==
    \/ \A h \in Shard :
          ReadsAt(t, h) # {} => At(locks \cup prepared \cup resolved, t, h) # {}
    \/ MayFail(t)
    \/ \E x \in prepared \cup resolved : Wounds(x.tx, t, x.shard)

Committing == {t \in txns : HasRead(t)}

\* A coordinator with all votes commits.  Only its own vote needs no message.
Abortable == {t \in Committing : Votes(t) = {} \/ Cardinality(ShardsOf(t)) > 1}

(***************************************************************************)
(* Timestamps                                                              *)
(***************************************************************************)
\* The values of now().latest since t began.
Latests(t) == {time + Error : time \in Instant \cap (t.began..now)}

\* The least timestamp that the start rule allows when the last vote comes.
CommitTimestamps(t) ==
    {CHOOSE ts \in {latest} \cup {p.ts : p \in Votes(t)} :
        ts >= latest /\ IsAfterPrepares(ts, t) : latest \in Latests(t)}

\* The first shard of a read takes one of `own`.  The others get its choice.
ReadTimestamps(t, h, own) ==
    IF t.writes # {} \/ h \notin ShardsOf(t) THEN {}
    ELSE IF h = Coordinator(t) THEN own
    ELSE {x.ts : x \in At(snapshots, t, Coordinator(t))}

CodeNext ==
    \/ \E time \in Instant : Tick(time)
    \/ \E r \in Request : Begin(r)
    \/ \E t \in txns :
          \/ \E h \in Admitting(t) : Read(t, h)
          \/ \E h \in Releasing(t) : Release(t, h)
          \/ \E ts \in CommitTimestamps(t) : Commit(t, ts)
    \/ \E t \in Committing : \E h \in Admitting(t) : Prepare(t, h)
    \/ \E t \in Abortable : Abort(t)
    \/ \E t \in txns, h \in Shard :
          \/ Resolve(t, h)
          \/ \E ts \in ReadTimestamps(t, h, {now + Error}) : Close(h, ts)
          \/ \E ts \in ReadTimestamps(t, h, Latests(t)) : SnapshotRead(t, h, ts)
    \/ \E h \in Crashing : ChangeLeader(h)

CodeSpec == Init /\ [][CodeNext]_vars

=============================================================================
