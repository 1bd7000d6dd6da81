--------------------------- MODULE Preconditions ---------------------------
(***************************************************************************)
(* The preconditions of requests for one resource, in the order of RFC     *)
(* 9110, section 13.2.2. The origin requires one on every PUT and DELETE   *)
(* (RFC 6585, section 3).                                                  *)
(*                                                                         *)
(* Not modelled: contents, the syntax of fields, and connections.          *)
(* HttpConnection.tla has the retries of conditional requests.             *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
    HasLifecycle,  \* FALSE: the resource exists from the start
    MaxVersion,    \* a bound on its changes
    MaxDate,       \* a bound on the clock, in seconds
    WorkMax        \* the most running handlers

VARIABLES
    version,   \* the number of changes, which is the strong ETag
    exists,
    modified,  \* the date of the last change
    running    \* the number of running handlers

resource == <<version, exists, modified>>
vars == <<resource, running>>

\* A date that is absent or invalid. An origin without a clock has no other.
NoDate == -1
Date == NoDate..MaxDate

Any == <<"any", 0>>
Tag == ({"strong", "weak"} \X (0..MaxVersion)) \cup {Any}

\* A list of ETags is a set, which is empty if the field is absent.
Tags == SUBSET Tag

Request == [method : {"GET", "POST", "PUT", "DELETE"},
            ifMatch : Tags, ifUnmodifiedSince : Date,
            ifNoneMatch : Tags, ifModifiedSince : Date]

TypeOK ==
    /\ version \in 0..MaxVersion /\ exists \in BOOLEAN /\ modified \in Date
    /\ running \in 0..WorkMax

Init ==
    /\ version = 0 /\ exists = ~HasLifecycle /\ modified = NoDate
    /\ running = 0

----------------------------------------------------------------------------
MatchesStrongly(tags) == exists /\ tags \cap {Any, <<"strong", version>>} # {}
MatchesWeakly(tags) ==
    exists /\ tags \cap {Any, <<"strong", version>>, <<"weak", version>>} # {}

\* A date is ignored unless the resource has one too.
Counts(date) == exists /\ date # NoDate /\ modified # NoDate

\* A client may hold the last date, so a change gets a later one even if the
\* clock was set back.
NextDate(now) == IF now # NoDate /\ now < modified THEN modified + 1 ELSE now

IsUnchanged(r) ==
    IF r.ifMatch # {} THEN MatchesStrongly(r.ifMatch)
    ELSE Counts(r.ifUnmodifiedSince) => modified <= r.ifUnmodifiedSince

IsKnownByDate(r) ==
    /\ r.method = "GET"
    /\ Counts(r.ifModifiedSince)
    /\ modified <= r.ifModifiedSince

IsKnown(r) ==
    IF r.ifNoneMatch # {} THEN MatchesWeakly(r.ifNoneMatch)
    ELSE IsKnownByDate(r)

IsConditional(r) ==
    r.ifMatch # {} \/ r.ifNoneMatch # {} \/ Counts(r.ifUnmodifiedSince)

\* GET stands for HEAD too, and 200 for 201 and 204.
Status(r) ==
    IF ~exists /\ r.method \in {"GET", "DELETE"} THEN 404
    ELSE IF ~IsUnchanged(r) THEN 412
    ELSE IF IsKnown(r) THEN (IF r.method = "GET" THEN 304 ELSE 412)
    ELSE IF r.method \in {"PUT", "DELETE"} /\ ~IsConditional(r) THEN 428
    ELSE 200

----------------------------------------------------------------------------
Start == running < WorkMax /\ running' = running + 1 /\ UNCHANGED resource

\* The preconditions are evaluated in the same step as the change.
Handle(r, now, status) ==
    /\ running > 0 /\ running' = running - 1
    /\ status = Status(r)
    /\ IF status # 200 \/ r.method = "GET" THEN UNCHANGED resource
       ELSE /\ version < MaxVersion /\ version' = version + 1
            /\ exists' = (r.method # "DELETE")
            /\ NextDate(now) <= MaxDate /\ modified' = NextDate(now)

\* A handler ends without a change, and its client has gone.
Drop == running > 0 /\ running' = running - 1 /\ UNCHANGED resource

Crash == running' = 0 /\ UNCHANGED resource

Next ==
    \/ Start \/ Drop \/ Crash
    \/ \E r \in Request, now \in Date :
         \E status \in {200, 304, 404, 412, 428} : Handle(r, now, status)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
Current == <<"strong", version>>

\* With If-Match, a request succeeds only in a state that its client has named.
MatchProtectsInv ==
    \A r \in Request :
        r.ifMatch # {} /\ Status(r) = 200 =>
            exists /\ (Any \in r.ifMatch \/ Current \in r.ifMatch)

\* A write that names the current state succeeds, whatever else If-Match lists,
\* and whatever its dates are.
MatchSufficesInv ==
    \A r \in Request :
        (/\ exists /\ r.method # "GET" /\ r.ifNoneMatch = {}
         /\ Any \in r.ifMatch \/ Current \in r.ifMatch) => Status(r) = 200

\* A client that lists its copies is never told to keep an old one.
NotModifiedIsTrueInv ==
    \A r \in Request :
        r.ifNoneMatch # {} /\ Status(r) = 304 =>
            \E tag \in r.ifNoneMatch : tag = Any \/ tag[2] = version

============================================================================
