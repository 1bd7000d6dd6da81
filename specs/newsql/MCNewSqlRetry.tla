--------------------------- MODULE MCNewSqlRetry ----------------------------
(***************************************************************************)
(* One request, with enough time to commit it twice.  Both executions      *)
(* would be serializable, so this needs a property of its own.             *)
(***************************************************************************)
EXTENDS MCNewSql

Increment == {Txn("a#1", {1}, {1})}

\* A request commits at most once.
AtMostOnceInv == \A c, d \in committed : c.tx.id = d.tx.id => c = d

=============================================================================
