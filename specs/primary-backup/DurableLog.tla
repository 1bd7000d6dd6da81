----------------------------- MODULE DurableLog -----------------------------
(***************************************************************************)
(* The guarantee of synchronous and semi-synchronous replication: the      *)
(* acknowledged writes form one log, which only grows at its end.          *)
(***************************************************************************)
EXTENDS Naturals, Sequences

VARIABLE log  \* the acknowledged writes

Init == log = <<>>

Acknowledge ==
    /\ Len(log') > Len(log)
    /\ SubSeq(log', 1, Len(log)) = log

Spec == Init /\ [][Acknowledge]_log

============================================================================
