------------------ MODULE MCTwoPhaseLockingRefinesTextbook ------------------
(***************************************************************************)
(* TwoPhaseLocking.tla, with the reads of LockingHistory.tla, refines      *)
(* TextbookTwoPhaseLocking.tla if there are no crashes, scans or retries.  *)
(*                                                                         *)
(* One step of the full store can end a transaction, grant locks to others *)
(* and perform their accesses. So the mapping needs stuttering steps:      *)
(* `shown' is the textbook's view of each transaction, and catches up one  *)
(* action at a time before the store takes its next step.                  *)
(***************************************************************************)
EXTENDS LockingHistory, TLC

VARIABLES
  shown,      \* shown[t]: the textbook's variables for transaction t
  order

SingleKeys == {{k} : k \in Key}
Symmetry == Permutations(Tx) \cup Permutations(Key)

Unlocked == [k \in Key |-> "none"]

LockOf(t, k) ==
  IF k \in exclusive[t] THEN "exclusive"
  ELSE IF k \in shared[t] THEN "shared" ELSE "none"

RequestOf(t) ==
  IF t \notin Waiting THEN None
  ELSE LET r == CHOOSE s \in Elements(queue) : s.tx = t
       IN  [key  |-> CHOOSE k \in r.keys : TRUE,
            mode |-> IF r.mode = "read" THEN "shared" ELSE "exclusive"]

Running(t) ==
  [status  |-> "active",
   locks   |-> [k \in Key |-> LockOf(t, k)],
   waiting |-> RequestOf(t),
   writes  |-> exclusive[t],
   reads   |-> {[key |-> r[1], value |-> r[2]] : r \in reads[t]}]

HasEnded(t) ==
  /\ t \notin Holding \cup Waiting
  /\ shown[t].locks # Unlocked \/ shown[t].waiting # None

\* The view of t after its next action: its end, a request, a grant, an access.
Following(t) ==
  LET old == shown[t]
      new == Running(t)
      k == CHOOSE j \in Key : old.locks[j] # new.locks[j]
  IN  IF HasEnded(t)
      THEN [old EXCEPT !.status = IF t \in done THEN "committed" ELSE "aborted",
                       !.locks = Unlocked, !.waiting = None]
      ELSE IF old.locks = new.locks THEN new
      ELSE IF old.waiting = None
      THEN [old EXCEPT !.waiting = [key |-> k, mode |-> new.locks[k]]]
      ELSE [old EXCEPT !.locks = new.locks, !.waiting = None]

Behind == {t \in Tx : shown[t].status = "active" /\ shown[t] # Running(t)}

CatchUp(t) ==
  /\ HasEnded(t) \/ \A u \in Tx : ~HasEnded(u)
  /\ shown' = [shown EXCEPT ![t] = Following(t)]
  /\ order' = IF t \in done THEN Append(order, t) ELSE order
  /\ UNCHANGED historyVars

StoreStep ==
  /\ Behind = {}
  /\ HistoryNext
  /\ \A t \in Holding' \cup Waiting' : shown[t].status = "active"
  /\ UNCHANGED <<shown, order>>

ShownSpec ==
  /\ HistoryInit /\ shown = [t \in Tx |-> Running(t)] /\ order = << >>
  /\ [][StoreStep \/ \E t \in Behind : CatchUp(t)]_<<historyVars, shown, order>>

ShownLog == SelectSeq(log, LAMBDA entry : entry.tx \in Elements(order))

Textbook == INSTANCE TextbookTwoPhaseLocking WITH
  data    <- [k \in Key |-> WriterIn(ShownLog, k)],
  status  <- [t \in Tx |-> shown[t].status],
  locks   <- [t \in Tx |-> shown[t].locks],
  waiting <- [t \in Tx |-> shown[t].waiting],
  writes  <- [t \in Tx |-> shown[t].writes],
  reads   <- [t \in Tx |-> shown[t].reads]

RefinesTextbook == Textbook!Spec
=============================================================================
