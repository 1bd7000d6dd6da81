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
    /\ waited >= Timeout
    /\ open' = 0
    /\ waited' = 0
    /\ UNCHANGED <<zone, server, cached, left, asked, answers>>

\* Every server responds before the timeout, so only an answer ends a lookup.
Progress ==
    \/ Refer
    \/ \E question \in DOMAIN asked : Answer(question)
    \/ \E answer \in answers : Receive(answer)

HealthyNext ==
    \/ Progress
    \/ Len(asked) + 2 <= MaxQuestion /\ Ask
    \/ Tick /\ waited' < Timeout
    \/ \E exists \in BOOLEAN : Publish(exists)

HealthySpec == Init /\ [][HealthyNext]_vars /\ WF_vars(Progress)

----------------------------------------------------------------------------
\* A response is accepted whatever its ID and port.
IsOpenAlways(question) == TRUE

\* There is no bailiwick check.
IsInZoneAlways(question) == TRUE

\* The failure is cached instead of the answer.
GiveUpAndForget ==
    /\ open # 0
    /\ waited >= Timeout
    /\ open' = 0
    /\ waited' = 0
    /\ cached' = Nothing
    /\ left' = 0
    /\ UNCHANGED <<zone, server, asked, answers>>

\* The referral is read back from the cache, where it may have expired.
ReferIfCached ==
    /\ open # 0
    /\ asked[open] = "root"
    /\ Ttl > waited
    /\ server' = Ttl - waited
    /\ Send("zone")
    /\ UNCHANGED <<zone, cached, left, answers>>

\* A record with a TTL of 0 is cached as a stale answer.
StoreAlways(version) == cached' = version /\ left' = TtlOf(version) - waited

\* A record with a TTL of 0 leaves the cache as it is.
StoreOrKeep(version) ==
    IF TtlOf(version) = 0 THEN UNCHANGED <<cached, left>>
    ELSE StoreAlways(version)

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
