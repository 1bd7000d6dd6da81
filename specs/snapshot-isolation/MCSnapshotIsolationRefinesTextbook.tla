----------------- MODULE MCSnapshotIsolationRefinesTextbook -----------------
(***************************************************************************)
(* SnapshotIsolation.tla refines TextbookSnapshotIsolation.tla in the      *)
(* modes SI and SSI, if the store does not crash. A commit counts when its *)
(* versions are installed. The full store forgets a transaction that has   *)
(* ended, so two history variables remember it.                            *)
(***************************************************************************)
EXTENDS SnapshotIsolation, TLC

VARIABLES
  validated,  \* the transactions that have passed validation
  last        \* last[t]: the snapshot, reads and writes of t while it ran

NoSessions == {}
Symmetry == Permutations(Tx) \cup Permutations(Key)

Progress(t) == [snap |-> snap[t], reads |-> rs[t], writes |-> ws[t]]

HistoryInit == Init /\ validated = {} /\ last = [t \in Tx |-> Progress(t)]

HistoryNext ==
  /\ \/ \E t \in Tx : Validate(t) /\ validated' = validated \cup {t}
     \/ OtherNext /\ UNCHANGED validated
  /\ last' = [t \in Tx |-> IF Running(t)' THEN Progress(t)' ELSE last[t]]

HistorySpec == HistoryInit /\ [][HistoryNext]_<<vars, validated, last>>

WriterAt(ts) == IF ts = 0 THEN None ELSE log[ts].tx

Status(t) ==
  CASE st[t] = "idle"  -> "idle"
    [] st[t] = "ended" -> IF t \in validated THEN "committed" ELSE "aborted"
    [] OTHER           -> "active"

Textbook == INSTANCE TextbookSnapshotIsolation WITH
  versions <- [k \in Key |->
                 {[time |-> ts, value |-> WriterAt(ts)]
                    : ts \in {0} \cup (Commits(k) \ Pending)}],
  status   <- [t \in Tx |-> Status(t)],
  snapshot <- [t \in Tx |-> last[t].snap],
  writes   <- [t \in Tx |-> last[t].writes],
  reads    <- [t \in Tx |-> {[key |-> r[1], value |-> WriterAt(r[2])]
                               : r \in last[t].reads}]

RefinesTextbook == Textbook!Spec
=============================================================================
