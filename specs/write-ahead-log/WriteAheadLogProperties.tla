---------------------- MODULE WriteAheadLogProperties ----------------------
(***************************************************************************)
(* The properties of WriteAheadLog, and its refinement of DurableMap.      *)
(***************************************************************************)
EXTENDS WriteAheadLog

Image == [value : Tx \cup {None}, lsn : 0 .. MaxLog]
ControlFile == [start : 1 .. MaxLog + 1, ended : SUBSET Tx]
Frame ==
  [type : {"update"}, lsn : Lsn, tx : Tx, page : Page,
   before : Tx \cup {None}, after : Tx]
  \cup [type : {"undo"}, lsn : Lsn, tx : Tx, page : Page,
        after : Tx \cup {None}, undoes : Lsn]
  \cup [type : {"commit", "abort"}, lsn : Lsn, tx : Tx]

IsContent(place, content) ==
  CASE place \in Log -> content \in Frame \cup {None, Torn}
    [] place \in PageFile -> content \in Image \cup {Torn}
    [] OTHER -> content \in ControlFile \cup {None}

TypeOK ==
  /\ \A place \in Place :
       /\ IsContent(place, disk[place].durable)
       /\ IsContent(place, disk[place].cached)
       /\ disk[place].dropped \in BOOLEAN
  /\ mode \in {"down", "formatting", "opening", "relogging", "running"}
  /\ start \in 1 .. MaxLog + 1
  /\ ended \subseteq Tx
  /\ Len(log) <= MaxLog
  /\ \A n \in DOMAIN log : log[n] \in Frame \cup {Truncated}
  /\ synced \in 0 .. MaxLog
  /\ syncing \in 0 .. MaxLog
  /\ mem \in [Page -> Image]
  /\ home \in [Page -> 0 .. MaxLog]
  /\ flushing = None \/ flushing \in [page : Page, image : Image]
  /\ cutting = None
       \/ cutting \in [control : ControlFile, phase : {"file", "name"}]
  /\ st \in [Tx -> {"idle", "active", "committing", "rolling back"}]
  /\ crashes \in 0 .. MaxCrash + MaxFailure
  /\ failures \in 0 .. MaxFailure

\* The state after a power failure at this moment.
Values == Once(Recovered, Durable(disk))
CommittedIn(content) ==
  Once(LAMBDA frames : Committed(frames, EndedOf(content)), ReadLog(content))
CommittedNow == Once(CommittedIn, Durable(disk))

\* No part of a transaction survives that has not committed.
AtomicInv ==
  \A p \in Page : Values[p] = None \/ Values[p] \in CommittedNow

\* A commit is durable when it is acknowledged. A crash or a checkpoint erases
\* the log in memory, so the time after that is left to DurableProp.
DurableInv ==
  mode = "running" =>
    \A t \in Tx : (HasCommitted(log, t) /\ ~IsOpen(t)) => t \in CommittedNow

\* A committed transaction stays committed, after any number of crashes.
DurableProp == [][CommittedNow \subseteq CommittedNow']_vars

\* An image reaches the disk only after its log records.
WalRuleInv ==
  \A p \in Page :
    LET image == disk[PageSlot(p)].durable
    IN  image = Torn \/ image.lsn <= Len(ReadLog(Durable(disk)))

\* Recovery would read a prefix of the written log, and no stale frame from
\* before a crash.
NoGarbageReplayedInv ==
  mode = "running" =>
    LET frames == ReadLog(Durable(disk))
    IN  /\ Len(frames) \in synced .. Len(log)
        /\ \A n \in start .. Len(frames) : frames[n] = log[n]

\* Commits become durable in the order of the log.
CommitOrderInv ==
  \A t, u \in Tx : \A n \in Frames(log, t, "commit") :
    \A m \in Frames(log, u, "commit") :
      (n < m /\ u \in CommittedNow) => t \in CommittedNow

\* If a page is torn, the log has a full image of it.
TornPageInv ==
  \A p \in Page : disk[PageSlot(p)].durable = Torn =>
    Changes(ReadLog(Durable(disk)), p) # {}

\* A read of an unlocked page returns what a crash would leave.
ReadsInv ==
  mode = "running" =>
    \A p \in Page :
      ~Locked(p, None) => mem[p].value = Values[p]

\* Recovery is idempotent: it may be interrupted anywhere, with the same
\* result.
RecoveryIdempotentProp ==
  [][CommittedNow' = CommittedNow => Values' = Values]_vars

RecoveryTerminatesProp == mode = "down" ~> mode = "running"

EventuallyAckedProp ==
  \A t \in Tx : st[t] = "committing" ~> (st[t] = "idle" \/ mode = "down")

----------------------------------------------------------------------------
LogNow ==
  IF mode \in {"down", "formatting"} THEN Once(ReadLog, Cached(disk))
  ELSE log

\* The writes that may still commit: none of a transaction in rollback.
PagesIn(frames, t) ==
  IF st[t] = "active" \/ HasCommitted(frames, t)
  THEN {frames[n].page : n \in Updates(frames, t)} ELSE {}
PagesOf(t) ==
  IF t \in CommittedNow THEN {}
  ELSE Once(LAMBDA frames : PagesIn(frames, t), LogNow)

Map == INSTANCE DurableMap WITH
  store <- Values,
  writes <- [t \in Tx |-> PagesOf(t)],
  committed <- CommittedNow

RefinesDurableMap == Map!Spec

\* Reachability checks; each is expected to fail.
DebugCommitted == CommittedNow # Tx
DebugStolen ==
  \A p \in Page :
    LET image == disk[PageSlot(p)].durable
    IN  image = Torn \/ image.value = None \/ image.value \in CommittedNow
DebugGarbage ==
  mode = "opening" => \A n \in Lsn :
    IsFrame(disk[Slot(n)].durable, n) => n <= Len(log)
DebugWrapped == \A n \in DOMAIN log : n <= Capacity

=============================================================================
