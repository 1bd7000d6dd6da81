-------------------------- MODULE MCWriteAheadLog --------------------------
(***************************************************************************)
(* For the models in MCWriteAheadLog*.cfg: their bounds, and the bugs that *)
(* the MCWriteAheadLogBroken*.cfg put in place of a definition.            *)
(***************************************************************************)
EXTENDS WriteAheadLogProperties, TLC

Symmetry == Permutations(Tx) \cup Permutations(Page)
NoSessions == {}

----------------------------------------------------------------------------
(***************************************************************************)
(* Bugs of the running process.                                            *)
(***************************************************************************)
\* A page is written before its log records are durable.
FlushTooSoon(p) ==
  /\ mode = "running"
  /\ flushing = None
  /\ mem[p].lsn > home[p]
  /\ flushing' = [page |-> p, image |-> mem[p]]
  /\ disk' = Put(disk, PageSlot(p), mem[p])
  /\ UNCHANGED <<mode, controlVars, logVars, mem, home, st, faultVars>>

\* A commit is acknowledged before it is synced.
CommitWithoutSync(t) ==
  /\ CanAppend
  /\ st[t] = "active"
  /\ Write([type |-> "commit", lsn |-> Len(log) + 1, tx |-> t])
  /\ st' = [st EXCEPT ![t] = "idle"]
  /\ UNCHANGED <<mode, controlVars, synced, syncing, pageVars, faultVars>>

\* Newer frames that have wrapped around to the file count as durable too.
NewerSynced ==
  /\ mode = "running"
  /\ syncing # 0
  /\ \E places \in Covered : disk' = SyncOf(disk, places)
  /\ synced' = IF WrappedSlots = {} THEN syncing ELSE Len(log)
  /\ syncing' = 0
  /\ st' = [t \in Tx |->
       IF st[t] = "committing"
            /\ \A n \in Frames(log, t, "commit") : n <= synced'
       THEN "idle" ELSE st[t]]
  /\ UNCHANGED <<mode, controlVars, log, pageVars, faultVars>>

\* The log is truncated where no transaction needs it, ignoring dirty pages.
NeededByTransactions ==
  Min({synced + 1}
      \cup UNION {RecordsOf(log, t) : t \in {u \in Tx : MayBeUndone(u)}})

\* A rollback counts as complete before its abort record is durable.
OnlyIfOpen(t) == IsOpen(t)

\* The checkpoint forgets which transactions have committed.
NoCommitsRecorded(n) == {}

\* The ring is used again as soon as the new control file has its name, which
\* is lost if the directory was not synced.
ControlRenamed ==
  /\ cutting # None
  /\ cutting.phase = "file"
  /\ disk' = Put(disk, Control, cutting.control)
  /\ IF mode = "running"
     THEN /\ cutting' = None
          /\ start' = cutting.control.start
          /\ ended' = cutting.control.ended
          /\ log' = [n \in DOMAIN log |->
                       IF n < start' THEN Truncated ELSE log[n]]
     ELSE /\ cutting' = [cutting EXCEPT !.phase = "name"]
          /\ UNCHANGED <<start, ended, log>>
  /\ UNCHANGED <<mode, synced, syncing, pageVars, st, faultVars>>

\* A failed sync is retried, and the process continues.
SyncFailsAndIsRetried(places) ==
  /\ mode # "down"
  /\ failures < MaxFailure
  /\ places \in BeingSynced
  /\ disk' = FailedSyncOf(disk, places)
  /\ failures' = failures + 1
  /\ UNCHANGED <<mode, controlVars, logVars, pageVars, st, crashes>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Bugs of recovery.                                                       *)
(***************************************************************************)
\* Losers are not undone.
NoLosers(frames, t) == FALSE

\* Redo is skipped, and the images are trusted.
NoRedo(frames, n, pages) == pages

\* The log is not rewritten, although it may not be durable.
NotRewritten(d) == d

\* Stale frames after the end of the log are not erased.
NotErased(d) ==
  [place \in Place |->
    LET held == {n \in start .. Len(log) : Slot(n) = place}
    IN  IF held = {} THEN d[place]
        ELSE Put(d, place, log[Min(held)])[place]]

=============================================================================
