----------------------------- MODULE LogOnDisk -----------------------------
(***************************************************************************)
(* The contents of the disk of WriteAheadLog, and how they are read.       *)
(* Recovery depends only on the data that is read.                         *)
(*                                                                         *)
(* The log is a ring of frames in a few segments. A frame carries its own  *)
(* number (its LSN) and the whole content of the page that it changes,     *)
(* before and after: a page that was torn is whole again once the log is   *)
(* replayed, as with the full-page writes of PostgreSQL.                   *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets, Disk

CONSTANTS
  Tx,
  Page,
  None,          \* no transaction, no page, no frame
  Older,         \* <<t, u>>: t precedes u in their session
  Segments,      \* the number of files in the ring
  SegmentFrames, \* the number of frames in each of them
  MaxLog         \* a bound on the frames that are ever written

ASSUME None \notin Tx \cup Page

Capacity == Segments * SegmentFrames
Lsn == 1 .. MaxLog

Slot(n) == <<"log", ((n - 1) % Capacity) + 1>>
Segment(k) == {<<"log", i>> : i \in (k - 1) * SegmentFrames + 1
                                     .. k * SegmentFrames}
Log == {<<"log", i>> : i \in 1 .. Capacity}
PageSlot(p) == <<"page", p>>
PageFile == {PageSlot(p) : p \in Page}
Control == <<"control", 0>>
Place == Log \cup PageFile \cup {Control}

Min(S) == CHOOSE n \in S : \A m \in S : n <= m
Max(S) == CHOOSE n \in S : \A m \in S : m <= n

\* The last frame that one sync can make durable together with frame n.
SegmentEnd(n) == (((n - 1) \div SegmentFrames) + 1) * SegmentFrames

FileOf(n) == ((n - 1) % Capacity) \div SegmentFrames

Blank == [value |-> None, lsn |-> 0]
Truncated == [type |-> "gone"]

\* A new disk. There is no control file before the others are durable.
Empty ==
  [place \in Place |->
    Settled(IF place \in PageFile THEN Blank ELSE None)]

----------------------------------------------------------------------------
\* Op(x), with x evaluated once.  TLC evaluates a primed argument or LET at
\* every use, but a bound variable only once.
Once(Op(_), x) == CHOOSE result \in {Op(value) : value \in {x}} : TRUE

IsFrame(content, n) ==
  content \notin {None, Torn} /\ content.lsn = n

\* The log ends at the first place without the expected frame. Frames before
\* the start are ignored.
RECURSIVE ReadFrom(_, _, _, _)
ReadFrom(content, n, end, frames) ==
  IF n > end \/ ~IsFrame(content[Slot(n)], n) THEN frames
  ELSE ReadFrom(content, n + 1, end, Append(frames, content[Slot(n)]))

StartOf(content) ==
  IF content[Control] = None THEN 1 ELSE content[Control].start
EndedOf(content) ==
  IF content[Control] = None THEN {} ELSE content[Control].ended

ReadLog(content) ==
  LET start == StartOf(content)
  IN  ReadFrom(content, start, Min({MaxLog, start - 1 + Capacity}),
               [n \in 1 .. start - 1 |-> Truncated])

\* The log records of a transaction. One that was rolled back may begin again
\* under its name, and its earlier records then no longer count.
Frames(frames, t, type) ==
  {n \in DOMAIN frames : frames[n].type = type /\ frames[n].tx = t}
RecordsOf(frames, t) ==
  UNION {Frames(frames, t, type) :
           type \in {"update", "undo", "commit", "abort"}}
Updates(frames, t) ==
  {n \in Frames(frames, t, "update") :
     \A m \in Frames(frames, t, "abort") : m < n}
Changes(frames, p) ==
  {n \in DOMAIN frames : frames[n].type \in {"update", "undo"}
                           /\ frames[n].page = p}

HasCommitted(frames, t) == Frames(frames, t, "commit") # {}
IsLoser(frames, t) ==
  RecordsOf(frames, t) # {}
    /\ frames[Max(RecordsOf(frames, t))].type \in {"update", "undo"}

\* Updates that have not been undone: an undo is always of the last of them.
ToUndo(frames, t) ==
  Updates(frames, t) \ {frames[n].undoes : n \in Frames(frames, t, "undo")}

\* A transaction whose session has moved on is only known to have ended.
Committed(frames, ended) ==
  LET known == ended \cup {t \in Tx : HasCommitted(frames, t)}
  IN  known \cup {t \in Tx : \E u \in known : <<t, u>> \in Older}
Latest(S) == {t \in S : \A u \in S : <<t, u>> \notin Older}

----------------------------------------------------------------------------
Images(content) ==
  [p \in Page |->
    IF content[PageSlot(p)] = Torn THEN Blank ELSE content[PageSlot(p)]]

\* Redo repeats history: every frame is applied. Skipping a frame because the
\* page has a larger LSN would assume that the image is durable.
RECURSIVE Redo(_, _, _)
Redo(frames, n, pages) ==
  IF n > Len(frames) THEN pages
  ELSE LET frame == frames[n]
       IN  Redo(frames, n + 1,
             IF frame.type \in {"update", "undo"}
             THEN [pages EXCEPT ![frame.page] =
                     [value |-> frame.after, lsn |-> n]]
             ELSE pages)

RECURSIVE UndoAll(_, _, _)
UndoAll(frames, updates, values) ==
  IF updates = {} THEN values
  ELSE Once(LAMBDA n : UndoAll(frames, updates \ {n},
              [values EXCEPT ![frames[n].page] = frames[n].before]),
            Max(updates))

RecoveredFrom(frames, images) ==
  LET losers == {t \in Tx : IsLoser(frames, t)}
      updates == UNION {ToUndo(frames, t) : t \in losers}
      redone == Redo(frames, 1, images)
  IN  UndoAll(frames, updates, [p \in Page |-> redone[p].value])

\* The values after recovery.
Recovered(content) ==
  Once(LAMBDA frames : RecoveredFrom(frames, Images(content)),
       ReadLog(content))

=============================================================================
