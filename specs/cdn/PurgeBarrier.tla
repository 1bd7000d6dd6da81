---------------------------- MODULE PurgeBarrier ----------------------------
(***************************************************************************)
(* The guarantee of a purge: once all edges have applied it, no new        *)
(* request gets a version that was already replaced when the purge began.  *)
(* Two history variables record what the guarantee refers to.  They do not *)
(* restrict CdnHierarchy.                                                  *)
(***************************************************************************)
EXTENDS CdnHierarchy

VARIABLES
    cutoff,      \* cutoff[n]: the origin's version at purge n
    oldest       \* oldest[r]: the oldest version that request r may get

history == <<vars, cutoff, oldest>>

\* The origin's version at the last purge that all edges have applied.
ended ==
    LET n == CHOOSE i \in Range(cleared) : \A j \in Range(cleared) : i <= j
    IN IF n = 0 THEN 0 ELSE cutoff[n]

BarrierInit == Init /\ cutoff = <<>> /\ oldest = <<>>

BarrierNext ==
    /\ Next
    /\ cutoff' = IF purges' > purges THEN Append(cutoff, newest) ELSE cutoff
    /\ oldest' = IF requests' # requests THEN Append(oldest, ended) ELSE oldest

BarrierSpec == BarrierInit /\ [][BarrierNext]_history
FairBarrierSpec == BarrierSpec /\ Fairness

\* A response from before an acknowledged purge is never served after it.
NoServeAfterPurgeAckInv == \A m \in Pages : m.page.version >= oldest[m.number]

\* The caches are a regular register whose writes end with their purge.
readable == {p.version : p \in UNION {Range(stored[c]) : c \in Cache}}
StaleRegister == INSTANCE StaleRegister
RefinesStaleRegister == StaleRegister!Spec

=============================================================================
