-------------------------- MODULE MessageEvolution --------------------------
(***************************************************************************)
(* Expand and contract: a field of a message is renamed while services of  *)
(* two versions read and write it. Ambler and Sadalage, "Refactoring       *)
(* Databases", 2006. As in OnlineSchemaChange.tla, adjacent versions are   *)
(* compatible, and every step can be rolled back.                          *)
(*                                                                         *)
(* Version 2 also adds a field that version 1 does not know.               *)
(*                                                                         *)
(* One stored message stands for all. A service is represented only by its *)
(* version, so there may be any number of services.                        *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Value,
    Missing      \* the value of a field that the message does not have

VARIABLES
    newest,      \* the version that is being deployed
    older,       \* the version before it, or newest, once that is gone
    message,     \* what is stored: a value for each field
    name,        \* the last name that a service has written ...
    mail,        \* ... and the last mail address: what readers should see
    alike        \* whether all messages have the name in both fields

vars == <<newest, older, message, name, mail, alike>>

Version == 1..4
Field == {"old", "new", "mail"}

\* Where a version looks for the name, and where it writes it.
Reads(version) == IF version <= 2 THEN "old" ELSE "new"
Writes(version) ==
    CASE version = 1 -> {"old"}
      [] version = 4 -> {"new"}
      [] OTHER -> {"old", "new"}

Live == {older, newest}

TypeOK ==
    /\ newest \in Version
    /\ older \in Version
    /\ message \in [Field -> Value \cup {Missing}]
    /\ name \in Value
    /\ mail \in Value \cup {Missing}
    /\ alike \in BOOLEAN

Init ==
    /\ newest = 1
    /\ older = 1
    /\ name \in Value
    /\ mail = Missing
    /\ message = [old |-> name, new |-> Missing, mail |-> Missing]
    /\ alike = FALSE

----------------------------------------------------------------------------
\* A service reads the message, changes it and writes it back. It preserves
\* unknown fields.
Written(version, newName, newMail) ==
    [f \in Field |->
        CASE f \in Writes(version) -> newName
          [] f = "mail" /\ version >= 2 -> newMail
          [] OTHER -> message[f]]

SetName(version, value) ==
    /\ version \in Live
    /\ message' = Written(version, value, message["mail"])
    /\ name' = value
    /\ UNCHANGED <<newest, older, mail, alike>>

SetMail(version, value) ==
    /\ version \in Live
    /\ version >= 2
    /\ message' = Written(version, message[Reads(version)], value)
    /\ mail' = value
    /\ UNCHANGED <<newest, older, name, alike>>

\* The backfill: services that write both fields rewrite every message.
Migrate ==
    /\ older = newest
    /\ newest \in {2, 3}
    /\ message' = Written(newest, message[Reads(newest)], message["mail"])
    /\ alike' = TRUE
    /\ UNCHANGED <<newest, older, name, mail>>

----------------------------------------------------------------------------
Neighbours(version) == {version - 1, version + 1} \cap Version

\* Readers switch fields, in either direction, only after the backfill.
Safe(version) == {newest, version} = {2, 3} => alike

Deploy(version) ==
    /\ older = newest
    /\ version \in Neighbours(newest)
    /\ Safe(version)
    /\ older' = newest
    /\ newest' = version
    /\ alike' = (alike /\ version \in {2, 3})
    /\ UNCHANGED <<message, name, mail>>

\* The last service of the older version has stopped.
Retire ==
    /\ older # newest
    /\ older' = newest
    /\ UNCHANGED <<newest, message, name, mail, alike>>

Next ==
    \/ \E version \in Version :
        \/ \E value \in Value :
            SetName(version, value) \/ SetMail(version, value)
        \/ Deploy(version)
    \/ Migrate
    \/ Retire

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* Every service finds the last name that any service has written.
ReadersRightInv == \A version \in Live : message[Reads(version)] = name

\* A field is left out only when no service reads it any more.
WritersReadableInv ==
    \A reader, writer \in Live : Reads(reader) \in Writes(writer)

\* Old services preserve unknown fields.
NoUnknownFieldLossInv == message["mail"] = mail

\* Expected to fail: an old service leaves the new field stale.
DebugAlwaysAlike == message["new"] \in {Missing, name}

=============================================================================
