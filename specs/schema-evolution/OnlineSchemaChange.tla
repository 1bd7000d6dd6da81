------------------------- MODULE OnlineSchemaChange -------------------------
(***************************************************************************)
(* A table gains or loses an index while servers read and write it. Rae et *)
(* al., "Online, Asynchronous Schema Change in F1", VLDB 2013. Servers     *)
(* learn a new schema version at different times, so two versions are in   *)
(* use at once. Intermediate stages make any two adjacent versions         *)
(* compatible.                                                             *)
(*                                                                         *)
(* A server is represented only by its transactions, each of which names a *)
(* version, so there may be any number of servers. Versions with the same  *)
(* stage are not distinguished.                                            *)
(*                                                                         *)
(* There are no clocks. The older version's lease may expire at any time,  *)
(* even while a server uses it. The store then refuses that server, which  *)
(* adopts the new schema. The lease affects only performance.              *)
(*                                                                         *)
(* Not modelled: several stores, and several changes at once.              *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Key,
    Value,       \* what a row can hold; the index leads from it to the key
    Nothing      \* the value of a row that is not there

VARIABLES
    goal,        \* the operator's goal: Public or Absent
    newest,      \* the index's stage in the newest schema version
    older,       \* its stage in the previous one, until that is retired
    rows,        \* the table
    index,       \* the entries of the index: keys with their values
    read,        \* the scanned rows that are still to be backfilled
    filled       \* the rows that have been backfilled

vars == <<goal, newest, older, rows, index, read, filled>>

\* The stages of the index. Servers ...
Absent == 0      \* ... do not know of it,
DeleteOnly == 1  \* ... delete its entries, and add none,
WriteOnly == 2   \* ... keep it up to date, and do not read it,
Public == 3      \* ... and read it.
Stage == Absent..Public

Entry == Key \X (Value \cup {Nothing})

TypeOK ==
    /\ goal \in {Absent, Public}
    /\ newest \in Stage
    /\ older \in Stage
    /\ rows \in [Key -> Value \cup {Nothing}]
    /\ index \subseteq Key \X Value
    /\ read \subseteq Entry
    /\ filled \subseteq Key

Init ==
    /\ goal = Absent
    /\ newest = Absent
    /\ older = Absent
    /\ rows = [k \in Key |-> Nothing]
    /\ index = {}
    /\ read = {}
    /\ filled = {}

----------------------------------------------------------------------------
(***************************************************************************)
(* The servers.                                                            *)
(***************************************************************************)

\* The store accepts transactions of these versions.
Live == {older, newest}

\* A server inserts, updates or deletes a row, and maintains the index as far as
\* its stage requires.
Change(version, k, value) ==
    LET drop == IF version >= DeleteOnly THEN {<<k, rows[k]>>} ELSE {}
        add == IF version >= WriteOnly THEN {<<k, value>>} ELSE {}
    IN  /\ version \in Live
        /\ rows' = [rows EXCEPT ![k] = value]
        /\ index' = (index \ drop) \cup (add \ {<<k, Nothing>>})
        /\ UNCHANGED <<goal, newest, older, read, filled>>

\* What a server finds if it looks for the rows with this value.
Find(version, value) ==
    IF version = Public THEN {k \in Key : <<k, value>> \in index}
                        ELSE {k \in Key : rows[k] = value}

----------------------------------------------------------------------------
(***************************************************************************)
(* The schema.                                                             *)
(***************************************************************************)

\* The operator may reverse a change at any time.
Want(stage) ==
    /\ goal # stage
    /\ goal' = stage
    /\ UNCHANGED <<newest, older, rows, index, read, filled>>

Towards == IF goal > newest THEN newest + 1 ELSE newest - 1

\* The index is complete before it is public, and empty before it is absent.
Ready(stage) ==
    /\ stage = Public => filled = Key
    /\ stage = Absent => index = {}

\* The next step, to the goal or back.
Publish ==
    /\ older = newest
    /\ newest # goal
    /\ Ready(Towards)
    /\ newest' = Towards
    /\ older' = newest
    /\ read' = {}
    /\ filled' = IF newest' = DeleteOnly THEN {} ELSE filled
    /\ UNCHANGED <<goal, rows, index>>

\* The lease of the older version is over.
Retire ==
    /\ older # newest
    /\ older' = newest
    /\ UNCHANGED <<goal, newest, rows, index, read, filled>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The runner. It is stateless, so it may crash and restart at any time.   *)
(***************************************************************************)

\* All servers keep the index up to date by now.  The runner reads a row ...
Scan(k) ==
    /\ older = WriteOnly
    /\ newest = WriteOnly
    /\ goal = Public
    /\ k \notin filled
    /\ read' = read \cup {<<k, rows[k]>>}
    /\ UNCHANGED <<goal, newest, older, rows, index, filled>>

\* ... and adds its entry, unless a server has changed the row since.  Then the
\* server has added the entry.
Fill(k, value) ==
    /\ <<k, value>> \in read
    /\ index' = IF rows[k] = value /\ value # Nothing
                THEN index \cup {<<k, value>>} ELSE index
    /\ read' = {entry \in read : entry[1] # k}
    /\ filled' = filled \cup {k}
    /\ UNCHANGED <<goal, newest, older, rows>>

\* No server adds entries any more, and the runner deletes what is left.
Sweep(k) ==
    /\ older = DeleteOnly
    /\ newest = DeleteOnly
    /\ goal = Absent
    /\ \E entry \in index : entry[1] = k
    /\ index' = {entry \in index : entry[1] # k}
    /\ UNCHANGED <<goal, newest, older, rows, read, filled>>

----------------------------------------------------------------------------
Next ==
    \/ \E version \in Stage, k \in Key, value \in Value \cup {Nothing} :
        Change(version, k, value)
    \/ \E stage \in {Absent, Public} : Want(stage)
    \/ Publish
    \/ Retire
    \/ \E k \in Key :
        \/ Scan(k)
        \/ \E value \in Value \cup {Nothing} : Fill(k, value)
        \/ Sweep(k)

Spec == Init /\ [][Next]_vars

=============================================================================
