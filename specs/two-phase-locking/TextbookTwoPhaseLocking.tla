---------------------- MODULE TextbookTwoPhaseLocking -----------------------
(***************************************************************************)
(* Strict two-phase locking, after Bernstein, Hadzilacos and Goodman,      *)
(* "Concurrency Control and Recovery in Database Systems", 1987, chapter   *)
(* 3.                                                                      *)
(*                                                                         *)
(* A transaction locks a key before it reads or writes it. In its first    *)
(* phase it only acquires locks. Its second phase is its last step, which  *)
(* releases them all. Its writes are private until it commits.             *)
(*                                                                         *)
(* A transaction writes its own name, so a value shows who wrote it. Left  *)
(* out: the clients' messages, crashes, locks on ranges, and retries.      *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Tx,
  Key,
  None        \* the first value of every key, and the absence of a request

VARIABLES
  data,       \* data[k]: the committed value of k
  status,     \* status[t]: whether transaction t has ended, and how
  locks,      \* locks[t][k]: the lock that t holds on k
  waiting,    \* waiting[t]: the lock that t has requested, or None
  writes,     \* writes[t]: the keys that t has written
  reads,      \* reads[t]: what t has read. Only the properties need this
  order       \* the commits in their order. Only the properties need this

vars == <<data, status, locks, waiting, writes, reads, order>>

Value == Tx \cup {None}
Mode == {"shared", "exclusive"}
NoLocks == [k \in Key |-> "none"]

TypeOK ==
  /\ data \in [Key -> Value]
  /\ status \in [Tx -> {"active", "committed", "aborted"}]
  /\ locks \in [Tx -> [Key -> Mode \cup {"none"}]]
  /\ waiting \in [Tx -> [key : Key, mode : Mode] \cup {None}]
  /\ writes \in [Tx -> SUBSET Key]
  /\ \A t \in Tx : reads[t] \subseteq [key : Key, value : Value]
  /\ order \in Seq(Tx)

Init ==
  /\ data = [k \in Key |-> None]
  /\ status = [t \in Tx |-> "active"]
  /\ locks = [t \in Tx |-> NoLocks]
  /\ waiting = [t \in Tx |-> None]
  /\ writes = [t \in Tx |-> {}]
  /\ reads = [t \in Tx |-> {}]
  /\ order = << >>

IsRunning(t) == status[t] = "active" /\ waiting[t] = None

\* An exclusive lock also allows reading.
Holds(t, k, mode) == locks[t][k] \in {mode, "exclusive"}

\* The transactions whose locks conflict with the request of t. Only two
\* shared locks are compatible.
Blockers(t) ==
  IF waiting[t] = None THEN {}
  ELSE {u \in Tx \ {t} :
          Holds(u, waiting[t].key,
                IF waiting[t].mode = "shared" THEN "exclusive" ELSE "shared")}

\* The wait-for graph has an edge from t to each of its blockers. This is the
\* set S with all that can be reached from it.
RECURSIVE Reachable(_)
Reachable(S) ==
  LET more == S \cup UNION {Blockers(u) : u \in S}
  IN  IF more = S THEN S ELSE Reachable(more)

-----------------------------------------------------------------------------
\* To request an exclusive lock while holding a shared one is an upgrade.
Request(t, k, mode) ==
  /\ IsRunning(t)
  /\ ~Holds(t, k, mode)
  /\ waiting' = [waiting EXCEPT ![t] = [key |-> k, mode |-> mode]]
  /\ UNCHANGED <<data, status, locks, writes, reads, order>>

\* Requests may be granted in any order.
Grant(t) ==
  /\ waiting[t] # None
  /\ Blockers(t) = {}
  /\ locks' = [locks EXCEPT ![t][waiting[t].key] = waiting[t].mode]
  /\ waiting' = [waiting EXCEPT ![t] = None]
  /\ UNCHANGED <<data, status, writes, reads, order>>

Visible(t, k) == IF k \in writes[t] THEN t ELSE data[k]

\* The lock stays after the read, so the value cannot change until t ends.
Read(t, k) ==
  /\ IsRunning(t)
  /\ Holds(t, k, "shared")
  /\ reads' = [reads EXCEPT
       ![t] = @ \cup {[key |-> k, value |-> Visible(t, k)]}]
  /\ UNCHANGED <<data, status, locks, waiting, writes, order>>

Write(t, k) ==
  /\ IsRunning(t)
  /\ Holds(t, k, "exclusive")
  /\ writes' = [writes EXCEPT ![t] = @ \cup {k}]
  /\ UNCHANGED <<data, status, locks, waiting, reads, order>>

Commit(t) ==
  /\ IsRunning(t)
  /\ status' = [status EXCEPT ![t] = "committed"]
  /\ data' = [k \in Key |-> Visible(t, k)]
  /\ locks' = [locks EXCEPT ![t] = NoLocks]
  /\ order' = Append(order, t)
  /\ UNCHANGED <<waiting, writes, reads>>

\* A transaction may abort at any time, so a timeout, wait-die and wound-wait
\* are all allowed.
Abort(t) ==
  /\ status[t] = "active"
  /\ status' = [status EXCEPT ![t] = "aborted"]
  /\ locks' = [locks EXCEPT ![t] = NoLocks]
  /\ waiting' = [waiting EXCEPT ![t] = None]
  /\ UNCHANGED <<data, writes, reads, order>>

\* A deadlock is a cycle in the wait-for graph. Any member may be its victim.
BreakDeadlock(t) ==
  /\ t \in Reachable(Blockers(t))
  /\ Abort(t)

Next ==
  \E t \in Tx :
    \/ \E k \in Key, mode \in Mode : Request(t, k, mode)
    \/ \E k \in Key : Read(t, k) \/ Write(t, k)
    \/ Grant(t) \/ Commit(t) \/ BreakDeadlock(t) \/ Abort(t)

Spec == Init /\ [][Next]_vars

\* WF, weak fairness: an action that stays enabled is eventually taken. No
\* transaction has to abort, except as the victim of a deadlock.
TransactionsProceed == \A t \in Tx : WF_vars(Grant(t) \/ Commit(t))
DeadlocksAreBroken == WF_vars(\E t \in Tx : BreakDeadlock(t))

FairSpec == Spec /\ TransactionsProceed /\ DeadlocksAreBroken

-----------------------------------------------------------------------------
\* An exclusive lock excludes all other locks on its key.
LockCompatibilityInv ==
  \A t, u \in Tx, k \in Key :
    t # u /\ locks[t][k] = "exclusive" => locks[u][k] = "none"

\* The value of k if the first n committed transactions ran one after another.
RECURSIVE SerialValue(_, _)
SerialValue(k, n) ==
  IF n = 0 THEN None
  ELSE IF k \in writes[order[n]] THEN order[n] ELSE SerialValue(k, n - 1)

\* Running the committed transactions one after another, in the order of their
\* commits, gives the same reads and the same data.
SerializableInv ==
  /\ \A n \in 1 .. Len(order) : \A r \in reads[order[n]] :
       r.value \in {order[n], SerialValue(r.key, n - 1)}
  /\ \A k \in Key : data[k] = SerialValue(k, Len(order))

\* A transaction that has committed or aborted stays so.
StableProp ==
  [][\A t \in Tx : status[t] # "active" => status'[t] = status[t]]_status

\* Every transaction eventually (<>) commits or aborts.
TerminationProp == <>(\A t \in Tx : status[t] # "active")

\* In the end (<>[]), every lock is free.
LocksReleasedProp == <>[](\A t \in Tx : locks[t] = NoLocks)
=============================================================================
