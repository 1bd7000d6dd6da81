----------------------------- MODULE DurableMap -----------------------------
(***************************************************************************)
(* The abstract specification of a write-ahead log: transactions on a map  *)
(* are atomic and durable. There is no disk. The only effect of a crash is *)
(* that uncommitted writes may vanish.                                     *)
(***************************************************************************)
EXTENDS FiniteSets

CONSTANTS Tx, Page, None

VARIABLES
  store,      \* [Page -> the transaction that wrote it last, or None]
  writes,     \* [Tx -> the pages it has written and not committed]
  committed   \* a set of transactions

mapVars == <<store, writes, committed>>

Init ==
  /\ store = [p \in Page |-> None]
  /\ writes = [t \in Tx |-> {}]
  /\ committed = {}

Write(t, p) ==
  /\ t \notin committed
  /\ writes' = [writes EXCEPT ![t] = @ \cup {p}]
  /\ UNCHANGED <<store, committed>>

\* The transactions in T, which have no page in common, commit at once. The
\* others may lose some of their writes. Next fixes the committed set before it
\* chooses `left`, or TLC would evaluate it for each choice.
CommitAndForget(T, left) ==
  /\ writes' = left
  /\ \A t, u \in T : t = u \/ writes[t] \cap writes[u] = {}
  /\ store' = [p \in Page |->
       IF \E t \in T : p \in writes[t]
       THEN CHOOSE t \in T : p \in writes[t] ELSE store[p]]
  /\ \A t \in T : left[t] = {}
  /\ \A t \in Tx : left[t] \subseteq writes[t]

Next ==
  \/ \E t \in Tx, p \in Page : Write(t, p)
  \/ \E T \in SUBSET (Tx \ committed) :
       /\ committed' = committed \cup T
       /\ \E left \in [Tx -> SUBSET Page] : CommitAndForget(T, left)

Spec == Init /\ [][Next]_mapVars

=============================================================================
