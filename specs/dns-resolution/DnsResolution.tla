--------------------------- MODULE DnsResolution ---------------------------
(***************************************************************************)
(* Caching in a recursive resolver. The root refers to the servers of a    *)
(* zone, and they answer for the name. The resolver caches both for their  *)
(* TTL. RFC 1034 (section 5.3.3), RFC 2308 (negative caching), RFC 8767    *)
(* (serve-stale), RFC 5452 (forged responses).                             *)
(*                                                                         *)
(* The module follows the A record of one name. Each change of it is a new *)
(* version. Time is in seconds of the resolver. A response may arrive at   *)
(* any time, again or never: that covers loss, duplication, reordering and *)
(* servers that are down.                                                  *)
(*                                                                         *)
(* Not modelled: stubs and CNAME chains. DnsLookup.tla chooses among a     *)
(* zone's servers, DnsResponses.tla matches a response to its query, and   *)
(* ZoneTransfer.tla updates the secondaries.                               *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS
    Ttl,           \* the TTL of a record
    NegativeTtl,   \* the TTL of a negative answer
    StaleMax,      \* how long a stale answer may be served
    Timeout,       \* the timeout of a query
    Lag,           \* how far a secondary may be behind; 0: no secondaries
    MaxVersion,    \* bounds the versions
    MaxQuestion,   \* bounds the queries
    Nothing,       \* the cache has no answer
    Forged,        \* the record of a spoofed response
    Outside        \* a record from outside the sender's bailiwick

ASSUME NegativeTtl <= Ttl

\* A record may be stale when it arrives, but not yet too old to be cached.
ASSUME \A ttl \in {Ttl, NegativeTtl} \ {0} : Timeout < ttl + StaleMax

VARIABLES
    zone,      \* zone[version]: does the record exist?
    server,    \* the remaining TTL of the cached delegation
    cached,    \* the cached version, or Nothing
    left,      \* its remaining TTL; 0 or less: it is stale
    asked,     \* asked[question]: whose server the query was sent to
    open,      \* the outstanding query, or 0
    waited,    \* seconds since it was sent, up to Timeout + 1
    answers    \* the responses of the zone's servers

vars == <<zone, server, cached, left, asked, open, waited, answers>>

Version == DOMAIN zone
Fresh == cached # Nothing /\ left > 0

TypeOK ==
    /\ zone \in Seq(BOOLEAN)
    /\ server \in 0..Ttl
    /\ cached \in Version \cup {Nothing, Forged, Outside}
    /\ left \in (1 - StaleMax)..Ttl
    /\ asked \in Seq({"root", "zone"})
    /\ open \in {0, Len(asked)}
    /\ waited \in 0..(Timeout + 1)
    /\ answers \subseteq [question : DOMAIN asked, version : Version]

\* In the first version there is no such name.
Init ==
    /\ zone = <<FALSE>>
    /\ server = 0
    /\ cached = Nothing
    /\ left = 0
    /\ asked = <<>>
    /\ open = 0
    /\ waited = 0
    /\ answers = {}

----------------------------------------------------------------------------
(***************************************************************************)
(* The zone's servers.                                                     *)
(***************************************************************************)
Publish(exists) ==
    /\ Len(zone) < MaxVersion
    /\ zone' = Append(zone, exists)
    /\ UNCHANGED <<server, cached, left, asked, open, waited, answers>>

Answer(question) ==
    /\ asked[question] = "zone"
    /\ answers' = answers \cup
         {[question |-> question, version |-> Len(zone)]}
    /\ UNCHANGED <<zone, server, cached, left, asked, open, waited>>

\* A secondary may have an older version. DnsAges.tla limits its age.
AnswerFromCopy(question, version) ==
    /\ Lag > 0
    /\ asked[question] = "zone"
    /\ answers' = answers \cup {[question |-> question, version |-> version]}
    /\ UNCHANGED <<zone, server, cached, left, asked, open, waited>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The resolver.                                                           *)
(***************************************************************************)
Send(dest) ==
    /\ Len(asked) < MaxQuestion
    /\ asked' = Append(asked, dest)
    /\ open' = Len(asked')
    /\ waited' = 0

\* A cache miss, or a retry. All stubs share the one outstanding query.
Ask ==
    /\ ~Fresh
    /\ open = 0 \/ waited >= Timeout
    /\ Send(IF server > 0 THEN "zone" ELSE "root")
    /\ UNCHANGED <<zone, server, cached, left, answers>>

\* The resolver follows the root's referral, even one that has expired (RFC
\* 1035, section 3.2.1). A TTL counts from the query, since the delay of the
\* response is unknown.
Refer ==
    /\ open # 0
    /\ waited <= Timeout
    /\ asked[open] = "root"
    /\ server' = IF Ttl > waited THEN Ttl - waited ELSE 0
    /\ Send("zone")
    /\ UNCHANGED <<zone, cached, left, answers>>

\* The server is silent or lame, and the resolver asks another of that zone.
FailOver ==
    /\ Lag > 0
    /\ open # 0
    /\ Send(asked[open])
    /\ UNCHANGED <<zone, server, cached, left, answers>>

\* The lookup of another name or type brings the same delegation.
Learn(seconds) ==
    /\ seconds > Ttl - Timeout
    /\ server' = seconds
    /\ UNCHANGED <<zone, cached, left, asked, open, waited, answers>>

\* The attacker cannot see queries, and guesses ID and port. Or it makes the
\* resolver query the attacker's own zone: query 0, which is always open.
Attacks == { [question |-> -1, version |-> Forged],
             [question |->  0, version |-> Outside] }

IsOpen(question) == question \in {0, open}
IsInZone(question) == question # 0

TtlOf(version) ==
    IF version \in Version /\ ~zone[version] THEN NegativeTtl ELSE Ttl

\* A record with a TTL of 0 is not cached, but it supersedes the stale answer
\* (RFC 8767, sections 4 and 7).
Store(version) ==
    IF TtlOf(version) = 0 THEN cached' = Nothing /\ left' = 0
    ELSE cached' = version /\ left' = TtlOf(version) - waited

Receive(answer) ==
    /\ IsOpen(answer.question)
    /\ IsInZone(answer.question)
    /\ waited <= Timeout
    /\ Store(answer.version)
    /\ open' = 0
    /\ waited' = 0
    /\ UNCHANGED <<zone, server, asked, answers>>

\* A cache hit. The stub gets the remaining TTL.
Serve == Fresh /\ UNCHANGED vars

\* No server has answered. Stubs get the stale answer if there is one, and it
\* is not renewed.
GiveUp ==
    /\ open # 0
    /\ waited >= Timeout
    /\ open' = 0
    /\ waited' = 0
    /\ UNCHANGED <<zone, server, cached, left, asked, answers>>

\* One second passes. A resolver that is paused misses its timeout.
Tick ==
    /\ waited' = IF open = 0 \/ waited > Timeout THEN waited ELSE waited + 1
    /\ server' = IF server = 0 THEN 0 ELSE server - 1
    /\ IF cached = Nothing \/ left = 1 - StaleMax
         THEN cached' = Nothing /\ left' = 0
         ELSE cached' = cached /\ left' = left - 1
    /\ UNCHANGED <<zone, asked, open, answers>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Faults: evictions.  A crash is all of these at once.                    *)
(***************************************************************************)
Evict ==
    /\ cached' = Nothing
    /\ left' = 0
    /\ UNCHANGED <<zone, server, asked, open, waited, answers>>

EvictServer ==
    /\ server' = 0
    /\ UNCHANGED <<zone, cached, left, asked, open, waited, answers>>

\* A lookup also ends early if its budget of queries (DnsLookup.tla) is spent.
DropQuestion ==
    /\ open' = 0
    /\ waited' = 0
    /\ UNCHANGED <<zone, server, cached, left, asked, answers>>

----------------------------------------------------------------------------
\* The steps that neither take time nor depend on the age of a version.
Step ==
    \/ \E question \in DOMAIN asked : Answer(question)
    \/ \E answer \in answers \cup Attacks : Receive(answer)
    \/ Ask \/ Refer \/ FailOver \/ Serve \/ GiveUp
    \/ \E seconds \in 1..Ttl : Learn(seconds)
    \/ Evict \/ EvictServer \/ DropQuestion

Next ==
    \/ Step \/ Tick
    \/ \E exists \in BOOLEAN : Publish(exists)
    \/ \E question \in DOMAIN asked, version \in Version :
         AnswerFromCopy(question, version)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* Only a response with the right ID, port and question is accepted.
NoSpoofAcceptedInv == cached # Forged

\* A record outside the zone that was asked is never cached.
BailiwickOnlyInv == cached # Outside

\* A failed query does not remove the cached answer.
FailureKeepsAnswerProp ==
    [][open' # open /\ cached' = Nothing =>
         \/ cached = Nothing
         \/ \E answer \in answers :
              TtlOf(answer.version) = 0 /\ Receive(answer)]_vars

\* A record with a TTL of 0 serves only the lookup in progress.
ZeroTtlInv == cached \in Version => TtlOf(cached) > 0

\* After a response, no other version is left to be served in an outage.
SupersedesProp ==
    [][\A answer \in answers :
         Receive(answer) => cached' \in {answer.version, Nothing}]_vars

FairSpec == Spec /\ WF_vars(Tick) /\ WF_vars(GiveUp)

\* Every lookup ends, even if all servers are down.
ResolvesProp == open # 0 ~> open = 0

\* When the record stops changing, its old versions leave the cache.
ConvergesProp == <>[](cached \in {Nothing, Len(zone)})

============================================================================
