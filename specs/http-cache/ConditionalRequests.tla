------------------------ MODULE ConditionalRequests ------------------------
(***************************************************************************)
(* Conditional requests for one page behind caches. The origin evaluates   *)
(* all four preconditions (RFC 9110, section 13.2.2). A cache evaluates    *)
(* If-None-Match and If-Modified-Since against its copy, and leaves a      *)
(* request with one of the other two to the origin (RFC 9111, section      *)
(* 4.3.2).                                                                 *)
(*                                                                         *)
(* Not modelled: ranges, the syntax of fields, and the age of copies. A    *)
(* cache may hold any copy here; HttpCache.tla says which it may serve.    *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
    Etag,       \* opaque tags, and "*"
    MaxDate

VARIABLES
    page,       \* the set of the origin's one representation; empty if deleted
    copies,     \* the representations in caches
    responses   \* the number of responses, which makes each of them a step

vars == <<page, copies, responses>>

\* A date that is absent or invalid.
NoDate == -1
Date == NoDate..MaxDate

Representation == [etag : Etag \ {"*"}, modified : Date]

\* A list of ETags is a set, which is empty if the field is absent.
Tags == SUBSET [etag : Etag, weak : BOOLEAN]

\* GET stands for HEAD too.
Request == [method : {"GET", "PUT", "DELETE"},
            ifMatch : Tags, ifUnmodifiedSince : Date,
            ifNoneMatch : Tags, ifModifiedSince : Date]

TypeOK == page \cup copies \subseteq Representation /\ responses \in Nat

Init == page = {} /\ copies = {} /\ responses = 0

----------------------------------------------------------------------------
Names(tag, copy) == tag.etag \in {"*", copy.etag}

IsUnchanged(r) ==
    IF r.ifMatch # {}
    THEN \E tag \in r.ifMatch, p \in page : ~tag.weak /\ Names(tag, p)
    ELSE r.ifUnmodifiedSince # NoDate =>
           \A p \in page : p.modified <= r.ifUnmodifiedSince

IsKnownByDate(r, copy) ==
    r.method = "GET" /\ copy.modified \in 0..r.ifModifiedSince

IsKnown(r, copy) ==
    IF r.ifNoneMatch # {} THEN \E tag \in r.ifNoneMatch : Names(tag, copy)
    ELSE IsKnownByDate(r, copy)

OriginStatus(r) ==
    IF page = {} /\ r.method # "PUT" THEN 404
    ELSE IF ~IsUnchanged(r) THEN 412
    ELSE IF \E p \in page : IsKnown(r, p)
         THEN (IF r.method = "GET" THEN 304 ELSE 412)
         ELSE (IF r.method = "GET" THEN 200 ELSE 204)

IsForCache(r) ==
    r.method = "GET" /\ r.ifMatch = {} /\ r.ifUnmodifiedSince = NoDate

CacheStatus(r, copy) == IF IsKnown(r, copy) THEN 304 ELSE 200

----------------------------------------------------------------------------
Respond == responses' = responses + 1

\* A response without an evaluation: an error, or one that is passed on.
Pass == Respond /\ UNCHANGED <<page, copies>>

\* The origin evaluates the preconditions in the same step as the change.
Put(r, new) ==
    /\ r.method = "PUT" /\ OriginStatus(r) = 204
    /\ page' = {new} /\ Respond /\ UNCHANGED copies

Delete(r) ==
    /\ r.method = "DELETE" /\ OriginStatus(r) = 204
    /\ page' = {} /\ Respond /\ UNCHANGED copies

\* The origin serves a read, or refuses a request.
Answer(r, status) == status = OriginStatus(r) /\ Pass

\* A cache answers from its store.
Hit(r, copy, status) ==
    /\ copy \in copies /\ IsForCache(r)
    /\ status = CacheStatus(r, copy) /\ Pass

\* A cache fetches the whole page, so it evaluates the preconditions of a miss.
Relay(r, copy, status) ==
    r.method = "GET" /\ status = CacheStatus(r, copy) /\ Pass

Holdings == SUBSET Representation

Hold(some) == copies' = some /\ UNCHANGED <<page, responses>>

Next ==
    \/ Pass
    \/ \E some \in Holdings : Hold(some)
    \/ \E r \in Request :
        \/ Delete(r) \/ \E new \in Representation : Put(r, new)
        \/ \E status \in {200, 304, 404, 412} : Answer(r, status)
        \/ \E copy \in Representation, status \in {200, 304} :
             Hit(r, copy, status) \/ Relay(r, copy, status)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* The statuses that a request can get now, from the origin or from a store.
Statuses(r) ==
    {OriginStatus(r)} \cup
    IF IsForCache(r) THEN {CacheStatus(r, copy) : copy \in copies} ELSE {}

\* With If-Match, a request succeeds only if it names the origin's current
\* page, whatever the caches hold.
MatchIsCurrentInv ==
    \A r \in Request :
        r.ifMatch # {} /\ Statuses(r) \cap {200, 204, 304} # {} =>
            \E tag \in r.ifMatch, p \in page : Names(tag, p)

\* A cache with the current page answers as the origin would.
TransparentInv ==
    copies = page => \A r \in Request : Statuses(r) = {OriginStatus(r)}

\* A client that sends the date of the current page does not download it again.
NoNeedlessTransferInv ==
    \A r \in Request, p \in page :
        (/\ r.ifNoneMatch = {} /\ copies \subseteq page
         /\ r.ifModifiedSince = p.modified /\ p.modified # NoDate)
            => 200 \notin Statuses(r)

============================================================================
