---------------------------- MODULE StaleAnswers ----------------------------
(***************************************************************************)
(* What clients of a name can rely on. An answer was published, and was    *)
(* current at most its TTL ago; a negative answer has a shorter TTL. If no *)
(* authoritative server responds, it may be older by StaleMax.             *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Ttl, NegativeTtl, StaleMax

VARIABLES
    zone,        \* zone[version]: does the name exist?
    gone,        \* gone[version]: seconds since it was replaced
    fresh,       \* the versions that a client can get now
    lastResort   \* those that it can get if no server responds

vars == <<zone, gone, fresh, lastResort>>

Within(extra) ==
    { version \in DOMAIN zone :
        gone[version] < extra + IF zone[version] THEN Ttl ELSE NegativeTtl }

Init ==
    /\ zone = <<FALSE>>
    /\ gone = <<0>>
    /\ fresh = {}
    /\ lastResort = {}

Publish(exists) ==
    /\ zone' = Append(zone, exists)
    /\ gone' = Append(gone, 0)

\* Ages stop growing beyond the largest limit.
Older(seconds) == IF seconds > Ttl + StaleMax THEN seconds ELSE seconds + 1

Tick ==
    /\ gone' = [version \in DOMAIN gone |->
         IF version = Len(gone) THEN 0 ELSE Older(gone[version])]
    /\ zone' = zone

Next ==
    /\ \/ \E exists \in BOOLEAN : Publish(exists)
       \/ Tick
       \/ UNCHANGED <<zone, gone>>
    /\ fresh' \subseteq Within(0)'
    /\ lastResort' \subseteq Within(StaleMax)'

Spec == Init /\ [][Next]_vars

============================================================================
