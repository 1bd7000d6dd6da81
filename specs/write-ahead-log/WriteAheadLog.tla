---------------------------- MODULE WriteAheadLog ----------------------------
(***************************************************************************)
(* A write-ahead log in the manner of ARIES (Mohan et al., ACM TODS 17(1), *)
(* 1992): transactions over pages, steal and no-force, compensation        *)
(* records, group commit, checkpoints that truncate the log, and a         *)
(* recovery that may crash and begin again. The disk is that of Disk.tla;  *)
(* what lies on it, and how it is read, is in LogOnDisk.tla.               *)
(*                                                                         *)
(* After a failed sync the process stops. On its restart it rewrites the   *)
(* data that it has read, since reading does not prove it durable: first   *)
(* the control file, then all of the ring, and with it the erasure of      *)
(* frames that survived behind a hole. Only then is anything new written.  *)
(*                                                                         *)
(* Not modelled: reads (they change nothing), a table of transactions and  *)
(* pages in the checkpoint (the log is read from `start`), and bit rot.    *)
(***************************************************************************)
EXTENDS LogProcess

(***************************************************************************)
(* Recovery: analysis and redo in one step. The data that was read is then *)
(* rewritten, and losers are undone in the background (Undo).              *)
(***************************************************************************)
ClearMemory ==
  /\ start' = 1
  /\ ended' = {}
  /\ log' = << >>
  /\ synced' = 0
  /\ syncing' = 0
  /\ mem' = [p \in Page |-> Blank]
  /\ home' = [p \in Page |-> 0]
  /\ flushing' = None
  /\ cutting' = None
  /\ st' = [t \in Tx |-> "idle"]

Open(content) ==
  LET frames == ReadLog(content)
      redone == Redo(frames, 1, Images(content))
  IN  /\ mode' = "opening"
      /\ start' = StartOf(content)
      /\ ended' = EndedOf(content)
      /\ log' = frames
      /\ synced' = StartOf(content) - 1
      /\ syncing' = 0
      /\ mem' = redone
      \* A page without a log record was durable when the log was truncated.
      /\ home' = [p \in Page |->
           IF Changes(frames, p) = {} THEN redone[p].lsn ELSE 0]
      /\ flushing' = None
      /\ cutting' = [control |-> ControlOf(start', ended'), phase |-> "file"]
      /\ st' = [t \in Tx |->
           IF IsLoser(frames, t) THEN "rolling back" ELSE "idle"]

\* Without a control file, no process has ever reached the running mode.
Restart ==
  /\ mode = "down"
  /\ IF disk[Control].cached = None
     THEN mode' = "formatting" /\ ClearMemory
     ELSE Open(Cached(disk))
  /\ UNCHANGED <<disk, faultVars>>

\* Empty files and their names are durable.
Formatted ==
  /\ mode = "formatting"
  /\ Open(Cached(disk))
  /\ UNCHANGED <<disk, faultVars>>

SegmentSynced ==
  /\ mode = "relogging"
  /\ disk' = SyncOf(disk, Segment(syncing))
  /\ IF syncing < Segments
     THEN syncing' = syncing + 1 /\ UNCHANGED <<mode, synced>>
     ELSE syncing' = 0 /\ mode' = "running" /\ synced' = Len(log)
  /\ UNCHANGED <<controlVars, log, pageVars, st, faultVars>>

(***************************************************************************)
(* Faults. The process stops, and loses its memory.                        *)
(***************************************************************************)
Stop ==
  /\ mode # "down"
  /\ mode' = "down"
  /\ crashes' = crashes + 1
  /\ ClearMemory

PowerFails(kept, torn) ==
  /\ crashes < MaxCrash
  /\ kept \subseteq AtRisk(disk)
  /\ torn \subseteq kept \ {Control}
  /\ Cardinality(torn) <= TornMax
  /\ disk' = PowerFailure(disk, kept, torn)
  /\ Stop
  /\ UNCHANGED failures

\* Only the process crashes, so the page cache survives.
ProcessFails ==
  /\ crashes < MaxCrash
  /\ Unsynced(disk) # {}
  /\ Stop
  /\ UNCHANGED <<disk, failures>>

\* For each sync in progress, the places that it covers.
BeingSynced ==
  (IF mode = "formatting" THEN {{}} ELSE {})
  \cup (IF syncing = 0 THEN {}
        ELSE IF mode = "running" THEN Covered
        ELSE {Segment(syncing)})
  \cup (IF flushing = None THEN {} ELSE {PageFile})
  \cup (IF cutting = None THEN {} ELSE
         {IF cutting.phase = "file" THEN {} ELSE {Control}})

\* The process halts at once, and does not retry the sync.
SyncFails(places) ==
  /\ failures < MaxFailure
  /\ places \in BeingSynced
  /\ disk' = FailedSyncOf(disk, places)
  /\ failures' = failures + 1
  /\ Stop

----------------------------------------------------------------------------
\* A new disk, and a process that has just been started on it.
Init ==
  /\ disk = Empty
  /\ mode = "formatting"
  /\ start = 1
  /\ ended = {}
  /\ log = << >>
  /\ synced = 0
  /\ syncing = 0
  /\ mem = [p \in Page |-> Blank]
  /\ home = [p \in Page |-> 0]
  /\ flushing = None
  /\ cutting = None
  /\ st = [t \in Tx |-> "idle"]
  /\ crashes = 0
  /\ failures = 0

Transaction(t) ==
  (\E p \in Page : Update(t, p)) \/ Commit(t) \/ Abort(t) \/ Undo(t)
    \/ EndAbort(t)

Background ==
  BeginSync \/ LogSynced \/ (\E p \in Page : Flush(p)) \/ PageSynced
    \/ Checkpoint \/ ControlWritten \/ ControlSynced

Recovery == Restart \/ Formatted \/ SegmentSynced

Faults ==
  \/ \E kept \in SUBSET AtRisk(disk) : \E torn \in SUBSET kept :
       PowerFails(kept, torn)
  \/ ProcessFails
  \/ \E places \in BeingSynced : SyncFails(places)

Next == (\E t \in Tx : Transaction(t)) \/ Background \/ Recovery \/ Faults

\* Clients, checkpoints and faults have no fairness.
Fairness ==
  /\ WF_vars(Recovery)
  /\ WF_vars(ControlWritten \/ ControlSynced)
  /\ WF_vars(BeginSync)
  /\ WF_vars(LogSynced)
  /\ \A t \in Tx : WF_vars(Undo(t) \/ EndAbort(t))

Spec == Init /\ [][Next]_vars /\ Fairness

=============================================================================
