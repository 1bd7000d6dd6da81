-------------------- MODULE OnlineSchemaChangeProperties --------------------
(***************************************************************************)
(* The properties and the fairness of OnlineSchemaChange.tla.              *)
(***************************************************************************)
EXTENDS OnlineSchemaChange

\* Clients do not notice that the schema changes.
IndexedTable == INSTANCE IndexedTable WITH
    found <- [value \in Value |-> {Find(version, value) : version \in Live}]

RefinesIndexedTable == IndexedTable!Spec

\* Every index entry has its row.
NoOrphanIndexInv == \A entry \in index : rows[entry[1]] = entry[2]

\* If a server may read the index, every row is in it.
NoMissingIndexInv ==
    Public \in Live =>
        \A k \in Key : rows[k] # Nothing => <<k, rows[k]>> \in index

\* Only adjacent versions are in use together.
AdjacentVersionsInv == older \in {newest - 1, newest, newest + 1}

\* A rollback leaves no index entries.
RollbackSafeInv == Absent \in Live => index = {}

----------------------------------------------------------------------------
\* Leases expire, and a runner is up infinitely often. Servers may crash, or
\* write all the time.
Fairness ==
    /\ WF_vars(Publish)
    /\ WF_vars(Retire)
    /\ \A k \in Key :
        /\ WF_vars(Scan(k))
        /\ WF_vars(\E value \in Value \cup {Nothing} : Fill(k, value))
        /\ WF_vars(Sweep(k))

FairSpec == Spec /\ Fairness

\* A change or its rollback completes once the goal is stable.
ChangeCompletesProp ==
    \A stage \in {Absent, Public} :
        <>[](goal = stage) => <>[](Live = {stage})

----------------------------------------------------------------------------
\* Expected to fail: a row can change between the two steps of the runner ...
DebugReadIsCurrent == \A entry \in read : rows[entry[1]] = entry[2]

\* ... and a server reads the index while another one does not yet.
DebugAllReadAlike == Public \in Live => older = newest

=============================================================================
