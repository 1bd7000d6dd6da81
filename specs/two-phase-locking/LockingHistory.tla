--------------------------- MODULE LockingHistory ---------------------------
(***************************************************************************)
(* The reads of the transactions of TwoPhaseLocking, and their properties. *)
(* These are history variables: no step of the store depends on them.      *)
(***************************************************************************)
EXTENDS TwoPhaseLocking

CONSTANT None

VARIABLES
  reads,  \* [Tx -> what it has read, <<key, writer>>]
  done    \* the committed transactions, read-only ones included

history == <<reads, done>>
historyVars == <<vars, history>>

\* The log positions of the commits that wrote key k. 0 is the initial value.
Positions(entries, k) == {0} \cup {i \in DOMAIN entries : k \in entries[i].keys}
Last(S) == CHOOSE i \in S : \A j \in S : j <= i
WriterIn(entries, k) ==
  LET i == Last(Positions(entries, k)) IN IF i = 0 THEN None ELSE entries[i].tx

Seen(entries, keys) == {<<k, WriterIn(entries, k)>> : k \in keys}

HistoryInit == Init /\ reads = [t \in Tx |-> {}] /\ done = {}

\* Reads that waited for t are executed in the step in which t ends. They see
\* what t has written.
ReadWhenGranted(keys) == Seen(log', keys)

ReadsAfter(t, own) ==
  [u \in Tx |-> IF u = t THEN own
                ELSE reads[u] \cup ReadWhenGranted(GrantedKeys(t, u, "read"))]

HistoryNext ==
  \/ \E t \in Tx \ done :
       \/ \E keys \in Range :
            /\ Read(t, keys)
            /\ reads' = [reads EXCEPT ![t] =
                 @ \cup Seen(log, LockRequest(t, "read", keys).keys)]
            /\ UNCHANGED done
       \/ (\E k \in Key : Write(t, k)) /\ UNCHANGED history
       \/ (\E a \in Access : Wait(t, a[1], a[2])) /\ UNCHANGED history
       \* Every step of BreakDeadlock or Expire is also one of Abort.
       \/ Abort(t) /\ reads' = ReadsAfter(t, {}) /\ UNCHANGED done
       \/ Commit(t) /\ reads' = ReadsAfter(t, reads[t]) /\ done' = done \cup {t}
  \/ /\ Crash
     /\ reads' = [t \in Tx |-> IF t \in done THEN reads[t] ELSE {}]
     /\ UNCHANGED done
  \/ Restart /\ UNCHANGED history

HistorySpec == HistoryInit /\ [][HistoryNext]_historyVars

----------------------------------------------------------------------------
\* A value that a running transaction has read does not change until it ends.
RepeatableReadInv ==
  \A t \in Tx \ done : \A read \in reads[t] : read[2] = WriterIn(log, read[1])

(***************************************************************************)
(* The serialization graph of the committed transactions (Adya 1999).  It  *)
(* has an edge to every later writer of a key, not only to the next one:   *)
(* that adds no cycle.                                                     *)
(***************************************************************************)
PositionOf(t) ==
  IF t \in Committed THEN CHOOSE i \in DOMAIN log : log[i].tx = t ELSE 0

\* An rw-antidependency: t has read a version of k that u replaced.
AntiDependency(t, u, k) ==
  /\ t # u
  /\ PositionOf(u) \in Positions(log, k) \ {0}
  /\ \E read \in reads[t] : read[1] = k /\ PositionOf(read[2]) < PositionOf(u)

Precedes(t, u) ==
  \/ \E read \in reads[u] : read[2] = t
  \/ \E k \in Key :
       /\ {PositionOf(t), PositionOf(u)} \subseteq Positions(log, k) \ {0}
       /\ PositionOf(t) < PositionOf(u)
  \/ \E k \in Key : AntiDependency(t, u, k)

\* In every set of transactions there is one that no other has to precede.
SerializableInv ==
  \A S \in SUBSET done :
    S = {} \/ \E u \in S : \A t \in S \ {u} : ~Precedes(t, u)

\* No two transactions have each read a key that the other one overwrote, two
\* different keys: write skew.
NoWriteSkewInv ==
  \A t, u \in done : \A j, k \in Key :
    j # k => ~(AntiDependency(t, u, j) /\ AntiDependency(u, t, k))

\* No transaction reads a key and overwrites it if another one has written it
\* in between.
NoLostUpdateInv ==
  \A t, u \in done : \A k \in Key :
    AntiDependency(t, u, k) =>
      ~(PositionOf(u) < PositionOf(t) /\ PositionOf(t) \in Positions(log, k))

Serial == INSTANCE SerialStore WITH
  data <- [k \in Key |-> WriterIn(log, k)],
  answers <- [t \in Tx |-> IF t \in done THEN reads[t] ELSE None]

RefinesSerialStore == Serial!Spec

=============================================================================
