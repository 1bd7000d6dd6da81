---------------------------- MODULE MCRangeScan ----------------------------
(***************************************************************************)
(* The bug of MCRangeScanBrokenDuplicate.cfg.                              *)
(***************************************************************************)
EXTENDS RangeScan

\* The client takes any page of its scan, also a duplicate.
IsAnyPage(c, page) == TRUE

============================================================================
