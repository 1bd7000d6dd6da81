--------------------------- MODULE MCFencedReads ---------------------------
(***************************************************************************)
(* LeaderLease, with the storage's reads told apart from its writes.  It   *)
(* shows why both are steps of Accept.                                     *)
(***************************************************************************)
EXTENDS LeaderLease

VARIABLES
    read,     \* the token of the last read that was answered
    written   \* the token of the last write that was accepted

others == <<given, over, asked, waits, leads, released, sent>>

\* The storage answers a leader's read.
Read(token) ==
    /\ token \in sent
    /\ token >= seen
    /\ seen' = token
    /\ read' = token
    /\ UNCHANGED <<others, written>>

\* The storage accepts a leader's write.
Write(token) == Accept(token) /\ written' = token /\ UNCHANGED read

ReadsInit == Init /\ read = 0 /\ written = 0

ReadsNext ==
    \/ \E token \in Token : Read(token) \/ Write(token)
    \/ Next /\ UNCHANGED <<seen, read, written>>

ReadsSpec == ReadsInit /\ [][ReadsNext]_<<vars, read, written>>

\* No earlier leader changes what a leader has read.
ReadStableProp == [][written' >= read]_written

RefinesLeaderLease == Spec

============================================================================
