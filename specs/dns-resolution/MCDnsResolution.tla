-------------------------- MODULE MCDnsResolution --------------------------
(***************************************************************************)
(* For the models in MCDnsResolution*.cfg: what a small scope leaves out,  *)
(* and the bugs that the MCDnsResolutionBroken*.cfg put in the place of a  *)
(* definition.                                                             *)
(***************************************************************************)
EXTENDS DnsResolution

Never == FALSE
NeverLearn(seconds) == FALSE

\* The code retries until it reaches the bound on queries.
GiveUpAtLast ==
    /\ Len(asked) = MaxQuestion
    /\ open # 0
    /\ waited = Timeout
    /\ open' = 0
    /\ waited' = 0
    /\ UNCHANGED <<zone, server, cached, left, asked, answers>>

----------------------------------------------------------------------------
\* A response is accepted whatever its ID and port.
IsOpenAlways(question) == TRUE

\* There is no bailiwick check.
IsInZoneAlways(question) == TRUE

\* The failure is cached in the place of the answer.
GiveUpAndForget ==
    /\ open # 0
    /\ waited = Timeout
    /\ open' = 0
    /\ waited' = 0
    /\ cached' = Nothing
    /\ left' = 0
    /\ UNCHANGED <<zone, server, asked, answers>>

\* Stale answers have no limit.
TickWithoutLimit ==
    /\ waited < Timeout
    /\ waited' = IF open = 0 THEN 0 ELSE waited + 1
    /\ server' = IF server = 0 THEN 0 ELSE server - 1
    /\ left' = IF left = 1 - StaleMax THEN left ELSE left - 1
    /\ UNCHANGED <<zone, cached, asked, open, answers>>

\* Expected to fail: a stale answer can be all that there is.
DebugStale == open # 0 /\ cached # Nothing => cached = Len(zone)

============================================================================
