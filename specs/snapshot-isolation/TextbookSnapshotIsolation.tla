--------------------- MODULE TextbookSnapshotIsolation ----------------------
(***************************************************************************)
(* Snapshot isolation, after Berenson et al., "A Critique of ANSI SQL      *)
(* Isolation Levels", SIGMOD 1995, section 4.2.                            *)
(*                                                                         *)
(* The store keeps every committed version of each key. A transaction      *)
(* reads the versions that were current when it began: its snapshot. Its   *)
(* writes are private until it commits, so no transaction ever waits.      *)
(*                                                                         *)
(* A transaction writes its own name, so a value shows who wrote it. Left  *)
(* out: the clients' messages, crashes, and deleting old versions.         *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Tx,
  Key,
  None        \* the first value of every key

VARIABLES
  clock,      \* the time of the latest commit
  versions,   \* versions[k]: the committed values of k, each with its time
  status,     \* status[t]: how far transaction t has got
  snapshot,   \* snapshot[t]: the clock when t began
  writes,     \* writes[t]: the keys that t has written
  reads       \* reads[t]: what t has read. Only the properties need this

vars == <<clock, versions, status, snapshot, writes, reads>>

Value == Tx \cup {None}

TypeOK ==
  /\ clock \in Nat
  /\ \A k \in Key : versions[k] \subseteq [time : 0 .. clock, value : Value]
  /\ status \in [Tx -> {"idle", "active", "committed", "aborted"}]
  /\ snapshot \in [Tx -> 0 .. clock]
  /\ writes \in [Tx -> SUBSET Key]
  /\ \A t \in Tx : reads[t] \subseteq [key : Key, value : Value]

Init ==
  /\ clock = 0
  /\ versions = [k \in Key |-> {[time |-> 0, value |-> None]}]
  /\ status = [t \in Tx |-> "idle"]
  /\ snapshot = [t \in Tx |-> 0]
  /\ writes = [t \in Tx |-> {}]
  /\ reads = [t \in Tx |-> {}]

\* The value of the latest version of k that is not later than the time.
ValueAt(k, time) ==
  LET older == {v \in versions[k] : v.time <= time}
  IN  (CHOOSE v \in older : \A w \in older : w.time <= v.time).value

-----------------------------------------------------------------------------
\* A snapshot copies nothing. It is only a time.
Begin(t) ==
  /\ status[t] = "idle"
  /\ status' = [status EXCEPT ![t] = "active"]
  /\ snapshot' = [snapshot EXCEPT ![t] = clock]
  /\ UNCHANGED <<clock, versions, writes, reads>>

\* A transaction sees its own writes, and otherwise its snapshot.
Visible(t, k) == IF k \in writes[t] THEN t ELSE ValueAt(k, snapshot[t])

Read(t, k) ==
  /\ status[t] = "active"
  /\ reads' = [reads EXCEPT
       ![t] = @ \cup {[key |-> k, value |-> Visible(t, k)]}]
  /\ UNCHANGED <<clock, versions, status, snapshot, writes>>

Write(t, k) ==
  /\ status[t] = "active"
  /\ writes' = [writes EXCEPT ![t] = @ \cup {k}]
  /\ UNCHANGED <<clock, versions, status, snapshot, reads>>

\* First committer wins: no key that t writes has changed since its snapshot.
IsFirstCommitter(t) ==
  \A k \in writes[t] : \A v \in versions[k] : v.time <= snapshot[t]

\* All writes get the same new time, so a snapshot has all of them or none.
\* A transaction that has only read needs no new time.
Commit(t) ==
  /\ status[t] = "active"
  /\ IsFirstCommitter(t)
  /\ status' = [status EXCEPT ![t] = "committed"]
  /\ clock' \in IF writes[t] = {} THEN {clock, clock + 1} ELSE {clock + 1}
  /\ versions' = [k \in Key |->
       IF k \in writes[t]
       THEN versions[k] \cup {[time |-> clock + 1, value |-> t]}
       ELSE versions[k]]
  /\ UNCHANGED <<snapshot, writes, reads>>

\* A transaction that cannot commit must abort, and any other one may. There
\* is nothing to undo.
Abort(t) ==
  /\ status[t] = "active"
  /\ status' = [status EXCEPT ![t] = "aborted"]
  /\ UNCHANGED <<clock, versions, snapshot, writes, reads>>

Next ==
  \E t \in Tx :
    \/ Begin(t) \/ Commit(t) \/ Abort(t)
    \/ \E k \in Key : Read(t, k) \/ Write(t, k)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
Committed == {t \in Tx : status[t] = "committed"}
TimesOf(t) == UNION {{v.time : v \in {w \in versions[k] : w.value = t}}
                       : k \in Key}

\* The writes of a committed transaction appear at one time, and those of any
\* other transaction do not appear.
AtomicInv ==
  \A t \in Tx :
    /\ Cardinality(TimesOf(t)) <= 1
    /\ \A k \in Key :
         (\E v \in versions[k] : v.value = t)
           <=> t \in Committed /\ k \in writes[t]

\* Whatever a transaction reads from others is of one state of the store.
SnapshotReadInv ==
  \A t \in Tx : \A r \in reads[t] : r.value \in {t, ValueAt(r.key, snapshot[t])}

\* A transaction reads its own write of a key if it has one, and only then.
OwnWritesProp ==
  [][\A t \in Tx : \A r \in reads'[t] \ reads[t] :
       r.value = t <=> r.key \in writes[t]]_vars

\* A snapshot has every earlier commit, and is taken only once.
FreshSnapshotProp ==
  [][\A t \in Tx :
       IF status[t] = "idle" /\ status'[t] # "idle"
       THEN \A u \in Committed : \A time \in TimesOf(u) : time <= snapshot'[t]
       ELSE snapshot'[t] = snapshot[t]]_vars

\* Of two committed writers of a key, one had the other in its snapshot.
NoLostUpdateInv ==
  \A t, u \in Committed :
    t # u /\ writes[t] \cap writes[u] # {} =>
      \/ \E time \in TimesOf(t) : time <= snapshot[u]
      \/ \E time \in TimesOf(u) : time <= snapshot[t]

\* Transaction t has read a key without seeing u's write of it. So t must come
\* before u in any serial order.
Missed(t, u) ==
  \E r \in reads[t], time \in TimesOf(u) :
    r.key \in writes[u] /\ r.value # t /\ time > snapshot[t]

\* No two transactions have each missed a write of the other. Snapshot
\* isolation does NOT guarantee this, so it is not serializable.
NoWriteSkewInv ==
  \A t, u \in Committed : t # u => ~(Missed(t, u) /\ Missed(u, t))
=============================================================================
