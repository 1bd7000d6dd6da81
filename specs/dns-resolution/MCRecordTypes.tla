--------------------------- MODULE MCRecordTypes ---------------------------
(***************************************************************************)
(* The bug of MCRecordTypesBrokenNxdomain.cfg.                             *)
(***************************************************************************)
EXTENDS RecordTypes

\* A missing type is reported as a missing name (RFC 4074, section 4.2).
AlwaysNxdomain == "NXDOMAIN"

============================================================================
