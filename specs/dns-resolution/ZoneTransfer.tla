--------------------------- MODULE ZoneTransfer ----------------------------
(***************************************************************************)
(* A secondary server follows its primary by incremental zone transfers    *)
(* (RFC 1034, section 4.3.5; RFC 1995). A change is identified by its      *)
(* serial. The primary keeps only the last change of each name, and sends  *)
(* the changes in batches.                                                 *)
(*                                                                         *)
(* Not modelled: time, and NOTIFY, which only makes Refresh happen sooner. *)
(* Responses to earlier requests are ignored, and so are left out.         *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    BatchMax,    \* the most names in a batch
    MaxSerial    \* bounds the changes

ASSUME BatchMax \in Nat \ {0}

VARIABLES
    log,       \* log[serial]: the changed name, as the serial of its first
    staged,    \* the version that the secondary has received so far
    served,    \* the set of the version that it serves; empty: it is lame
    waiting,   \* does it have an open request?
    batches    \* the primary's responses to that request

vars == <<log, staged, served, waiting, batches>>

Name == {log[serial] : serial \in DOMAIN log}

\* The last of these changes for each name.
Latest(changes) ==
    {one \in changes : \A other \in changes : other > one =>
                                                  log[other] # log[one]}

Version(serial) == [serial |-> serial, changes |-> Latest(1..serial)]

TypeOK ==
    /\ log \in Seq(1..MaxSerial)
    /\ staged.serial \in 0..Len(log)
    /\ staged.changes \subseteq 1..staged.serial
    /\ Cardinality(served) <= 1
    /\ waiting \in BOOLEAN
    /\ \A batch \in batches : Cardinality(batch.changes) <= BatchMax

\* A secondary begins with a request.
Init ==
    /\ log = <<>>
    /\ staged = [serial |-> 0, changes |-> {}]
    /\ served = {}
    /\ waiting = TRUE
    /\ batches = {}

----------------------------------------------------------------------------
Publish(name) ==
    /\ Len(log) < MaxSerial
    /\ log' = Append(log, name)
    /\ UNCHANGED <<staged, served, waiting, batches>>

Refresh ==
    /\ waiting' = TRUE
    /\ batches' = {}
    /\ UNCHANGED <<log, staged, served>>

\* A request may be duplicated.
IsAsked == waiting

\* The primary may send a smaller batch.
Transfer ==
    \E size \in {n \in 1..(Len(log) + 1) : n <= BatchMax} :
    LET missing == Latest((staged.serial + 1)..Len(log))
        first == {one \in missing :
                    Cardinality({m \in missing : m <= one}) <= size}
        serial == IF first = missing THEN Len(log)
                  ELSE CHOOSE one \in first : \A m \in first : m <= one
    IN /\ IsAsked
       /\ batches' = batches \cup
            {[serial |-> serial, changes |-> first,
              isLast |-> first = missing]}
       /\ UNCHANGED <<log, staged, served, waiting>>

IsComplete(batch) == batch.isLast

\* After a batch that is not the last, the secondary requests the next.
Load ==
    \E batch \in batches :
        /\ staged' = [serial |-> batch.serial,
                      changes |-> Latest(staged.changes \cup batch.changes)]
        /\ served' = IF IsComplete(batch) THEN {staged'} ELSE served
        /\ waiting' = ~batch.isLast
        /\ batches' = {}
        /\ UNCHANGED log

Expire ==
    /\ served' = {}
    /\ UNCHANGED <<log, staged, waiting, batches>>

Crash ==
    /\ staged' = Version(0)
    /\ served' = {}
    /\ waiting' = TRUE
    /\ batches' = {}
    /\ UNCHANGED log

Next ==
    \/ \E name \in Name \cup {Len(log) + 1} : Publish(name)
    \/ Refresh \/ Transfer \/ Load
    \/ Expire \/ Crash

\* A retry may discard a response, so Load needs strong fairness.
Fairness == WF_vars(Refresh) /\ WF_vars(Transfer) /\ SF_vars(Load)

Spec == Init /\ [][Next]_vars /\ Fairness

----------------------------------------------------------------------------
\* A secondary serves a version that the primary had, never a mixture.
SnapshotInv == \A copy \in served : copy = Version(copy.serial)

\* Without crashes, the secondary gets the primary's last version.
CatchesUpProp == []<>(served = {Version(Len(log))})

============================================================================
