------------------------ MODULE MCOnlineSchemaChange ------------------------
(***************************************************************************)
(* Symmetry, bounds, and the faulty definitions that the                   *)
(* MCOnlineSchemaChangeBroken*.cfg substitute.                             *)
(***************************************************************************)
EXTENDS OnlineSchemaChangeProperties, TLC

Symmetric == Permutations(Key) \cup Permutations(Value)

\* The operator adds the index, and does not roll back.
WantIndex(stage) ==
    /\ goal # stage
    /\ stage = Public
    /\ goal' = stage
    /\ UNCHANGED <<newest, older, rows, index, read, filled>>

\* The row is inserted, and stays as it is.
Insert(version, k, value) ==
    /\ rows[k] = Nothing
    /\ value # Nothing
    /\ version \in Live
    /\ rows' = [rows EXCEPT ![k] = value]
    /\ index' = IF version >= WriteOnly
                THEN index \cup {<<k, value>>} ELSE index
    /\ UNCHANGED <<goal, newest, older, read, filled>>

----------------------------------------------------------------------------
\* From absent to write-only at once: servers that do not know of the index
\* leave entries behind.
WithoutDeleteOnly ==
    CASE goal < newest -> newest - 1
      [] goal > newest /\ newest = Absent -> WriteOnly
      [] OTHER -> newest + 1

\* From public to delete-only at once: some servers still read the index.
WithoutWriteOnly ==
    CASE goal > newest -> newest + 1
      [] goal < newest /\ newest = Public -> DeleteOnly
      [] OTHER -> newest - 1

\* The index is read before it is complete ...
ReadyUnfilled(stage) == stage = Absent => index = {}

\* ... or forgotten before it is empty.
ReadyUnswept(stage) == stage = Public => filled = Key

\* The store accepts any earlier version, so a server that was paused continues
\* with its old schema.
EveryVersion == {older} \cup 0..newest

\* The runner begins while some servers do not add entries yet.
ScanTooSoon(k) ==
    /\ newest = WriteOnly
    /\ goal = Public
    /\ k \notin filled
    /\ read' = read \cup {<<k, rows[k]>>}
    /\ UNCHANGED <<goal, newest, older, rows, index, filled>>

\* The backfill does not check whether the row has changed.
FillAnyway(k, value) ==
    /\ <<k, value>> \in read
    /\ index' = IF value = Nothing THEN index ELSE index \cup {<<k, value>>}
    /\ read' = {entry \in read : entry[1] # k}
    /\ filled' = filled \cup {k}
    /\ UNCHANGED <<goal, newest, older, rows>>

\* A version is in use until every server has said that it has the next one,
\* and one of them is dead.
RetireNever == FALSE

=============================================================================
