-------------------------- MODULE MCDnsResolution --------------------------
(***************************************************************************)
(* Bounds for MCDnsResolution*.cfg, and the faulty definitions that        *)
(* MCDnsResolutionBroken*.cfg substitute.                                  *)
(***************************************************************************)
EXTENDS DnsResolution

Never == FALSE
NeverLearn(seconds) == FALSE

FewQuestions == Len(asked) < MaxQuestion

\* A crash is Evict, EvictServer and DropQuestion, in this order.
EvictServerInCrash ==
    /\ cached = Nothing
    /\ server' = 0
    /\ UNCHANGED <<zone, cached, left, asked, open, waited, answers>>

DropQuestionInCrash ==
    /\ cached = Nothing
    /\ server = 0
    /\ open' = 0
    /\ waited' = 0
    /\ UNCHANGED <<zone, server, cached, left, asked, answers>>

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

\* The failure is cached instead of the answer.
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
