------------------------- MODULE MCOrderedMigration -------------------------
(***************************************************************************)
(* The overrides of the configurations MCOrderedMigration*.cfg: smaller    *)
(* scopes, and bugs.                                                       *)
(***************************************************************************)
EXTENDS OrderedMigrationProperties

\* For models in which something does not happen.
Never == FALSE
NeverMeddle(key, value) == FALSE
NeverCompare(copy) == FALSE

\* The actions as they are before a configuration replaces them.
Original == INSTANCE OrderedMigration

\* What random histories write.
Numbers == 1..200

\* Instances write only while there is a log, and delete nothing.
WriteLogged(s, key, value) ==
    IsLogged(s) /\ value # None /\ Original!Write(s, key, value)

WriteToX(s, key, value) == s = X /\ WriteLogged(s, key, value)
WriteToY(s, key, value) == s = Y /\ WriteLogged(s, key, value)

\* A row appears in Y after the backfill has passed it.
MeddleLate(key, value) ==
    /\ Phase = "copy" /\ key \in copied /\ value # None
    /\ Original!Meddle(key, value)

\* The phase "verify" copies only rows that differ.
TakeIfDiffers(copy) ==
    /\ PhaseAt(Y) = "verify" => IsComparable(copy) /\ Differs(copy)
    /\ Original!TakeCopy(copy)

\* The operator goes back when Y serves.
Return == Phase = "reverse" /\ Original!Back

\* The stores are equal from the beginning.
InitIn(name) ==
    /\ plan = <<[name |-> name, copy |-> 1]>>
    /\ known = [s \in {X, Y} |-> 1]
    /\ data = [s \in {X, Y} |-> [k \in Key |-> None]]
    /\ log = << <<>> >>
    /\ taken = 0
    /\ copies = {}
    /\ copied = {}

InitReady == InitIn("ready")
InitVerify == InitIn("verify")

\* The operator goes back once at the most.
BackOnce ==
    /\ \A n \in 2..Last : plan[n].name = Onward[plan[n - 1].name]
    /\ Original!Back

----------------------------------------------------------------------------
\* The copier overwrites whatever is there.
NeverOld(copy) == FALSE

\* A deletion leaves no trace in Y.
IsOldRow(copy) ==
    \E n \in (copy.at + 1)..taken :
        LogAt(Y)[n].key = copy.key /\ LogAt(Y)[n].value # None

\* Y compares at once, while writes are still in the log.
AlwaysCaughtUp(copy) == TRUE

\* The comparison looks only for rows that Y lacks.
DiffersInPresence(copy) ==
    ~IsOld(copy) /\ data[Y][copy.key] = None /\ copy.value # None

\* The cutover does not wait for the rest of the log.
HasSomeLog(closing) == known[closing] = Last

\* A store closes however far the follower lags.
AlwaysMayClose(s, n) == TRUE

\* The cutover does not wait until X has closed.
HasOpenLog(closing) == taken = Len(LogAt(closing))

\* Reads go to Y as soon as the switch begins, and writes when it ends.
ReadableEarly ==
    {data[s] : s \in {t \in {X, Y} :
        Serves(t) \/ (t = Y /\ PhaseAt(t) = "cutover")}}

\* The rows are not verified.
OnwardUnverified ==
    [off |-> "copy", copy |-> "ready", ready |-> "cutover",
     cutover |-> "reverse"]

\* Y keeps no log when it serves.
IsLoggedByX(s) == PhaseAt(s) \in FollowedBy(Y)

\* A store accepts an older phase.
HearAny(s, n) ==
    /\ n # known[s]
    /\ known' = [known EXCEPT ![s] = n]
    /\ UNCHANGED <<plan, data, log, taken, copies, copied>>

\* In the place of Meddle: the migrator alone knows which rows are copied, and
\* forgets it when it dies.
Forget(key, value) ==
    /\ copied # {}
    /\ copied' = {}
    /\ UNCHANGED <<plan, known, data, log, taken, copies>>

============================================================================
