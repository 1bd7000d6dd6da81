-------------------------- MODULE OrderedMigration --------------------------
(***************************************************************************)
(* A service moves its table from store X to store Y while its instances   *)
(* read and write. One store serves, and the other one follows it: it      *)
(* takes a backfill of the rows, and the log of changes. The two streams   *)
(* may overtake each other, as in DBLog (Andreakis and Papapanagiotou,     *)
(* 2020). Then the rows are compared. The cutover is fenced: X closes, Y   *)
(* applies the rest of the log, and opens. From then on the log runs the   *)
(* other way, for a rollback.                                              *)
(*                                                                         *)
(* Any request can reach either store at any time, so instances need no    *)
(* variable. Messages may be lost, duplicated and delayed: a store can     *)
(* receive a phase at any time after it began, and a copy at any time      *)
(* after it was read. Fingerprints are assumed not to collide, so a        *)
(* fingerprint is modelled as a copy. All variables are durable.           *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    X, Y,        \* the old store and the new one
    Key, Value,
    None,        \* the value of a row that does not exist
    MaxLag,      \* the changes that a follower may lack when a store closes
    MaxPhases,   \* a bound on the phases
    MaxChanges   \* a bound on the changes in a log

VARIABLES
    plan,    \* plan[n]: phase n, and the phase in which its copy began
    known,   \* known[s]: the newest phase that store s has heard of
    data,    \* data[s][k]: the value of key k in store s
    log,     \* log[n]: what has changed since the copy of phase n began
    taken,   \* the number of changes that the follower has applied
    copies,  \* copies or fingerprints of rows, in flight to Y
    copied   \* the keys that Y has copied or compared in this phase

vars == <<plan, known, data, log, taken, copies, copied>>

\* The order of the steps, forward and back.
Onward ==
    [off |-> "copy", copy |-> "verify", verify |-> "ready",
     ready |-> "cutover", cutover |-> "reverse", reverse |-> "done",
     rollback |-> "ready"]
Backward ==
    [copy |-> "off", verify |-> "off", ready |-> "off", cutover |-> "ready",
     reverse |-> "rollback", rollback |-> "reverse"]

\* By phase: who serves, who follows, and whether rows are copied.
ServedBy(s) ==
    IF s = X THEN {"off", "copy", "verify", "ready"} ELSE {"reverse", "done"}
FollowedBy(s) ==
    IF s = Y THEN {"copy", "verify", "ready", "cutover"}
             ELSE {"reverse", "rollback"}
Copying == {"copy", "verify"}

Last == Len(plan)
Phase == plan[Last].name
PhaseAt(s) == plan[known[s]].name
LogAt(s) == log[plan[known[s]].copy]

Serves(s) == PhaseAt(s) \in ServedBy(s)
IsLogged(s) == \E t \in {X, Y} : PhaseAt(s) \in FollowedBy(t)

TypeOK ==
    /\ plan \in Seq([name : DOMAIN Onward \cup {"done"}, copy : 1..Last])
    /\ Last \in 1..MaxPhases
    /\ known \in [{X, Y} -> 1..Last]
    /\ data \in [{X, Y} -> [Key -> Value \cup {None}]]
    /\ log \in Seq(Seq([key : Key, value : Value \cup {None}]))
    /\ taken \in 0..MaxChanges
    /\ copies \subseteq
        [key : Key, value : Value \cup {None}, at : 0..MaxChanges]
    /\ copied \subseteq Key

Init ==
    /\ plan = <<[name |-> "off", copy |-> 1]>>
    /\ known = [s \in {X, Y} |-> 1]
    /\ data = [s \in {X, Y} |-> [k \in Key |-> None]]
    /\ log = << <<>> >>
    /\ taken = 0
    /\ copies = {}
    /\ copied = {}

----------------------------------------------------------------------------
(***************************************************************************)
(* The migrator.  Each decision is one durable record.                     *)
(***************************************************************************)

Decide(name) ==
    Append(plan, [name |-> name,
                  copy |-> IF name = "copy" THEN Last + 1 ELSE plan[Last].copy])

\* The pass over the table is complete.
HasRows == known[Y] = Last /\ copied = Key

\* The store that served has closed, and the other one has all of its log.
HasLog(closing) == known[closing] = Last /\ taken = Len(LogAt(closing))

IsComplete ==
    CASE Phase \in Copying -> HasRows
      [] Phase = "cutover" -> HasLog(X)
      [] Phase = "rollback" -> HasLog(Y)
      [] OTHER -> TRUE

Forward ==
    /\ Phase \in DOMAIN Onward
    /\ IsComplete
    /\ Last < MaxPhases
    /\ plan' = Decide(Onward[Phase])
    /\ log' = Append(log, <<>>)
    /\ UNCHANGED <<known, data, taken, copies, copied>>

\* An operator's command, or the timeout of a switch.
Back ==
    /\ Phase \in DOMAIN Backward
    /\ Last < MaxPhases
    /\ plan' = Decide(Backward[Phase])
    /\ log' = Append(log, <<>>)
    /\ UNCHANGED <<known, data, taken, copies, copied>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The stores.                                                             *)
(***************************************************************************)

Switching == {"cutover", "rollback"}

\* Nobody serves until the follower has the whole log, so a store goes on
\* serving while the follower is far behind.  A later copy has another log.
MayClose(s, n) ==
    plan[n].copy = plan[Last].copy => Len(LogAt(s)) - taken <= MaxLag

\* A store's own newest phase decides whether it serves.
Hear(s, n) ==
    /\ n > known[s]
    /\ Serves(s) /\ plan[n].name \in Switching => MayClose(s, n)
    /\ known' = [known EXCEPT ![s] = n]
    /\ taken' = IF s = Y /\ plan[n].name = "copy" THEN 0 ELSE taken
    /\ copies' = IF s = Y THEN {} ELSE copies
    /\ copied' = IF s = Y /\ plan[n].name \in Copying THEN {} ELSE copied
    /\ UNCHANGED <<plan, data, log>>

\* An instance's write.  None deletes the row.
Write(s, key, value) ==
    /\ Serves(s)
    /\ IsLogged(s) => Len(LogAt(s)) < MaxChanges
    /\ data' = [data EXCEPT ![s][key] = value]
    /\ log' = IF IsLogged(s)
              THEN [log EXCEPT ![plan[known[s]].copy] =
                        Append(@, [key |-> key, value |-> value])]
              ELSE log
    /\ UNCHANGED <<plan, known, taken, copies, copied>>

\* The next change of the log.
Follow(s) ==
    /\ PhaseAt(s) \in FollowedBy(s)
    /\ taken < Len(LogAt(s))
    /\ LET change == LogAt(s)[taken + 1]
       IN  data' = [data EXCEPT ![s][change.key] = change.value]
    /\ taken' = taken + 1
    /\ UNCHANGED <<plan, known, log, copies, copied>>

\* X reads a row, and notes how long its log is at this moment.
SendCopy(key) ==
    /\ PhaseAt(X) \in Copying
    /\ known[X] = known[Y]
    /\ key \notin copied
    /\ copies' = copies \cup
        {[key |-> key, value |-> data[X][key], at |-> Len(LogAt(X))]}
    /\ UNCHANGED <<plan, known, data, log, taken, copied>>

\* Y has a later change of this key from the log.  It may be a deletion.
IsOld(copy) ==
    \E n \in (copy.at + 1)..taken : LogAt(Y)[n].key = copy.key

TakeCopy(copy) ==
    /\ data' = IF IsOld(copy) THEN data
               ELSE [data EXCEPT ![Y][copy.key] = copy.value]
    /\ copied' = copied \cup {copy.key}
    /\ copies' = {other \in copies : other.key # copy.key}
    /\ UNCHANGED <<plan, known, log, taken>>

\* Y compares a fingerprint only when it has the log up to its position.  A row
\* that the log has changed since needs no comparison.
HasCaughtUp(copy) == taken >= copy.at
IsComparable(copy) == PhaseAt(Y) = "verify" /\ HasCaughtUp(copy)
Differs(copy) == ~IsOld(copy) /\ data[Y][copy.key] # copy.value

\* An equal row is not written.  A row that differs is repaired by TakeCopy.
Compare(copy) ==
    /\ IsComparable(copy)
    /\ ~Differs(copy)
    /\ copied' = copied \cup {copy.key}
    /\ copies' = {other \in copies : other.key # copy.key}
    /\ UNCHANGED <<plan, known, data, log, taken>>

\* Until the rows are verified, Y may contain anything: rows of an attempt that
\* was aborted, or manual changes.
Meddle(key, value) ==
    /\ Phase \in {"off", "copy"}
    /\ data' = [data EXCEPT ![Y][key] = value]
    /\ UNCHANGED <<plan, known, log, taken, copies, copied>>

----------------------------------------------------------------------------
Next ==
    \/ Forward \/ Back
    \/ \E s \in {X, Y} :
        \/ Follow(s)
        \/ \E n \in 1..Last : Hear(s, n)
        \/ \E key \in Key, value \in Value \cup {None} : Write(s, key, value)
    \/ \E key \in Key : SendCopy(key)
    \/ \E copy \in copies : TakeCopy(copy) \/ Compare(copy)
    \/ \E key \in Key, value \in Value \cup {None} : Meddle(key, value)

Spec == Init /\ [][Next]_vars

============================================================================
