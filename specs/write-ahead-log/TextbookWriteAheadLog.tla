----------------------- MODULE TextbookWriteAheadLog ------------------------
(***************************************************************************)
(* Undo/redo logging, after Bernstein, Hadzilacos and Goodman,             *)
(* "Concurrency Control and Recovery in Database Systems", 1987, section   *)
(* 6.4.                                                                    *)
(*                                                                         *)
(* A transaction changes pages in the cache, and logs each change with the *)
(* old and the new value. A page may go to disk before its transaction     *)
(* commits ("steal"), and need not be on disk afterwards ("no force"). So  *)
(* recovery has both to undo and to redo.                                  *)
(*                                                                         *)
(* Transactions run one at a time, write their own name, and abort only by *)
(* a crash. Left out: the clients' messages, checkpoints, and torn writes. *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Tx,
  Page,
  None        \* the first value of every page, and the absence of a transaction

VARIABLES
  log,        \* on disk: the records that are durable
  pages,      \* on disk: pages[p] is the value of page p
  buffer,     \* in memory: the records that follow those of the log
  cache,      \* in memory: cache[p] is the current value of page p
  current,    \* in memory: the transaction that is running, or None
  acked       \* in memory: the transactions whose commit was acknowledged

vars == <<log, pages, buffer, cache, current, acked>>

Value == Tx \cup {None}
Record ==
  [type : {"update"}, tx : Tx, page : Page, old : Value, new : Value]
    \cup [type : {"commit"}, tx : Tx]

TypeOK ==
  /\ log \in Seq(Record) /\ buffer \in Seq(Record)
  /\ pages \in [Page -> Value] /\ cache \in [Page -> Value]
  /\ current \in Value
  /\ acked \subseteq Tx

Init ==
  /\ log = << >> /\ buffer = << >>
  /\ pages = [p \in Page |-> None] /\ cache = pages
  /\ current = None
  /\ acked = {}

Range(records) == {records[n] : n \in 1 .. Len(records)}
Committed(records) == {r.tx : r \in {s \in Range(records) : s.type = "commit"}}
Updates(records, p) ==
  SelectSeq(records, LAMBDA r : r.type = "update" /\ r.page = p)
UpdatesBy(T, records, p) ==
  SelectSeq(Updates(records, p), LAMBDA r : r.tx \in T)
Last(records) == records[Len(records)]

-----------------------------------------------------------------------------
\* A name that is in the log is never used again.
Begin(t) ==
  /\ current = None
  /\ \A r \in Range(log \o buffer) : r.tx # t
  /\ current' = t
  /\ UNCHANGED <<log, pages, buffer, cache, acked>>

\* A read returns cache[p]. It changes nothing, so it is no action.
Update(t, p) ==
  /\ current = t
  /\ buffer' = Append(buffer, [type |-> "update", tx |-> t, page |-> p,
                               old |-> cache[p], new |-> t])
  /\ cache' = [cache EXCEPT ![p] = t]
  /\ UNCHANGED <<log, pages, current, acked>>

\* The next transaction may begin at once. Its records follow this one, so it
\* cannot become durable first.
Commit(t) ==
  /\ current = t
  /\ buffer' = Append(buffer, [type |-> "commit", tx |-> t])
  /\ current' = None
  /\ UNCHANGED <<log, pages, cache, acked>>

\* The first n records of the buffer reach the disk.
Sync(n) ==
  /\ log' = log \o SubSeq(buffer, 1, n)
  /\ buffer' = SubSeq(buffer, n + 1, Len(buffer))
  /\ UNCHANGED <<pages, cache, current, acked>>

\* The commit rule: the client is told only when the commit record is durable.
Acknowledge(t) ==
  /\ t \in Committed(log)
  /\ acked' = acked \cup {t}
  /\ UNCHANGED <<log, pages, buffer, cache, current>>

\* The write-ahead rule: a page goes to disk only after all its records.
Flush(p) ==
  /\ Updates(buffer, p) = << >>
  /\ pages' = [pages EXCEPT ![p] = cache[p]]
  /\ UNCHANGED <<log, buffer, cache, current, acked>>

\* Undo the updates that did not commit, the latest first. The old value of
\* the earliest one remains.
Undo(values) ==
  [p \in Page |-> LET losers == UpdatesBy(Tx \ Committed(log), log, p)
                  IN  IF losers = << >> THEN values[p] ELSE Head(losers).old]

\* Redo the updates that did commit, the earliest first.
Redo(values) ==
  [p \in Page |-> LET winners == UpdatesBy(Committed(log), log, p)
                  IN  IF winners = << >> THEN values[p] ELSE Last(winners).new]

\* A crash erases the memory. Recovery writes nothing to disk, so another crash
\* during recovery does no harm.
Restart ==
  /\ cache' = Redo(Undo(pages))
  /\ buffer' = << >> /\ current' = None /\ acked' = {}
  /\ UNCHANGED <<log, pages>>

Next ==
  \/ \E t \in Tx : Begin(t) \/ Commit(t) \/ Acknowledge(t)
  \/ \E t \in Tx, p \in Page : Update(t, p)
  \/ \E n \in 1 .. Len(buffer) : Sync(n)
  \/ \E p \in Page : Flush(p)
  \/ Restart

Spec == Init /\ [][Next]_vars

\* WF, weak fairness: an action that stays enabled is eventually taken. No page
\* ever has to be flushed.
FairSpec ==
  /\ Spec
  /\ WF_vars(\E n \in 1 .. Len(buffer) : Sync(n))
  /\ \A t \in Tx : WF_vars(Acknowledge(t))

-----------------------------------------------------------------------------
\* The cache has all updates of the committed transactions and of the running
\* one, and no others. This also holds after every recovery.
AtomicInv ==
  LET all == log \o buffer IN
  \A p \in Page :
    LET valid == UpdatesBy(Committed(all) \cup {current}, all, p)
    IN  cache[p] = IF valid = << >> THEN None ELSE Last(valid).tx

\* An acknowledged commit is on disk ...
DurableInv == acked \subseteq Committed(log)

\* ... and stays there, because the log only grows.
AppendOnlyProp ==
  [][Len(log) <= Len(log') /\ SubSeq(log', 1, Len(log)) = log]_log

\* A commit leads to (~>) its acknowledgement, unless a crash erases it first.
AcknowledgedProp ==
  \A t \in Tx :
    t \in Committed(buffer) ~> t \in acked \/ t \notin Committed(log \o buffer)
=============================================================================
