---------------------------- MODULE MCRangeScan ----------------------------
(***************************************************************************)
(* The bugs of MCRangeScanBroken*.cfg.                                     *)
(***************************************************************************)
EXTENDS RangeScan

\* The client takes any page of its scan, also a duplicate.
IsAnyPage(c, page) == TRUE

\* A page begins after the cursor, and not at it.
RowsAfter(from, next) ==
    SelectSeq([key \in Key |-> key],
              LAMBDA key : key \in live /\ from < key /\ key < next)

============================================================================
