----------------------------- MODULE HttpCache -----------------------------
(***************************************************************************)
(* An HTTP cache between users and an origin server.  RFC 9111: what may   *)
(* be stored (section 3), Vary (4.1), age and freshness (4.2), validation  *)
(* (4.3) and invalidation (4.4).  RFC 5861: a stale response is served     *)
(* during its revalidation, or if the origin fails.                        *)
(*                                                                         *)
(* This is one page of many.  Each version of it has a kind, which says    *)
(* who may share it:                                                       *)
(*   "open"      the same for all users                                    *)
(*   "varied"    Vary: Accept-Language, and each user has another language *)
(*   "private"   made for one user, and marked private                     *)
(*   "personal"  made for one user, and not marked: the Authorization of   *)
(*               the request must be enough                                *)
(*   "secret"    made for one user, and marked no-store                    *)
(*                                                                         *)
(* A lost response is one that is never received.  Messages may be         *)
(* reordered, but not duplicated.  A 304 counts as the whole response.     *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS
    User,
    Kind,        \* the kinds of pages
    Shared,      \* TRUE: a reverse proxy; FALSE: a browser's private cache
    Lifetime,    \* max-age: a response is fresh while it is younger
    Grace,       \* stale-while-revalidate and stale-if-error
    Upstream,    \* the values of Age with which responses may arrive
    MaxVersion,  \* bounds: versions, requests of the cache, and both clocks
    MaxRequest,
    MaxDate,
    MaxNow,
    Nothing,     \* a user has had no response yet
    Failed       \* a user's last response was a 5xx

VARIABLES
    pages,       \* the origin: pages[v] is the kind of version v, and its date
    date,        \* the origin's clock
    now,         \* the cache's clock
    asked,       \* asked[n]: the user whose request was forwarded as n
    open,        \* the cache: its upstream requests in flight
    answers,     \* the responses of the origin, or of an upstream cache
    stored,      \* the cache: its stored responses
    told,        \* told[u]: the last response to u
    passed       \* the writes whose success the cache has forwarded

vars == <<pages, date, now, asked, open, answers, stored, told, passed>>

Version == 1..Len(pages)
Answer == [n : DOMAIN asked, version : Version, date : Int, age : Upstream]

\* `at': when the request was sent.  `good': there was no invalidation since.
\* `for': the waiting users; a background revalidation has none.
Request ==
    [n : DOMAIN asked, at : 0..now, good : BOOLEAN, for : SUBSET User]

\* `user': for whom it was made, if that matters.  `born': the earliest time,
\* on the cache's clock, at which it may have been generated.
Response ==
    [version : Version, user : User \cup {Nothing}, date : Int, born : Int]

TypeOK ==
    /\ pages \in Seq([kind : Kind, since : 0..date])
    /\ asked \in Seq(User)
    /\ open \subseteq Request
    /\ answers \subseteq Answer
    /\ stored \subseteq Response
    /\ \A u \in User : told[u] \in {Nothing, Failed}
            \cup [version : Version, user : User \cup {Nothing}, age : Int]
    /\ passed \subseteq Version

Init ==
    /\ pages \in {<<[kind |-> k, since |-> 0]>> : k \in Kind}
    /\ date = 0 /\ now = 0
    /\ asked = <<>>
    /\ open = {} /\ answers = {} /\ stored = {} /\ passed = {}
    /\ told = [u \in User |-> Nothing]

----------------------------------------------------------------------------
(***************************************************************************)
(* The cache.                                                              *)
(***************************************************************************)
KindOf(r) == pages[r.version].kind

MadeFor(v, u) == IF pages[v].kind = "open" THEN Nothing ELSE u

MayStore(kind) ==
    IF Shared THEN kind \in {"open", "varied"} ELSE kind # "secret"

\* By its Vary, r also matches the requests of u.
Matches(r, u) == KindOf(r) = "varied" => r.user = u

\* r and s are the same variant, so only one of them is stored.
SameVariant(r, s) ==
    KindOf(r) = "varied" /\ KindOf(s) = "varied" => r.user = s.user

\* The response may have been generated as early as the request was sent.
BornOf(q, a) == q.at - a.age

\* Of two responses from the same second, the first to arrive stays.
IsNewer(r, s) == s.date < r.date

AgeOf(r) == now - r.born
IsFresh(r) == AgeOf(r) < Lifetime
IsUsable(r) == AgeOf(r) < Lifetime + Grace

Serve(u, r) ==
    told' = [told EXCEPT ![u] = [version |-> r.version, user |-> r.user,
                                 age |-> AgeOf(r)]]

\* A bound that models set: how often a user asks.
MayAsk(u) == TRUE

\* A hit.
ServeFresh(u, r) ==
    /\ MayAsk(u)
    /\ r \in stored /\ Matches(r, u) /\ IsFresh(r)
    /\ Serve(u, r)
    /\ UNCHANGED <<pages, date, now, asked, open, answers, stored, passed>>

\* The cache sends its next request upstream.
Ask(u, for) ==
    /\ Len(asked) < MaxRequest
    /\ asked' = Append(asked, u)
    /\ open' = open \cup
        {[n |-> Len(asked'), at |-> now, good |-> TRUE, for |-> for]}

\* A miss.
Forward(u) ==
    /\ MayAsk(u)
    /\ \A r \in stored : Matches(r, u) => ~IsFresh(r)
    /\ Ask(u, {u})
    /\ UNCHANGED <<pages, date, now, answers, stored, told, passed>>

\* Request collapsing: u waits for the request of another user, unless that
\* was sent before an invalidation.
Join(u, q) ==
    /\ MayAsk(u)
    /\ \A r \in stored : Matches(r, u) => ~IsUsable(r)
    /\ q \in open /\ q.good /\ q.for # {}
    /\ open' = (open \ {q}) \cup {[q EXCEPT !.for = @ \cup {u}]}
    /\ UNCHANGED <<pages, date, now, asked, answers, stored, told, passed>>

\* stale-while-revalidate: u gets the stale response, and the cache
\* revalidates it unless that has begun already.
ServeStale(u, r) ==
    /\ MayAsk(u)
    /\ r \in stored /\ Matches(r, u) /\ ~IsFresh(r) /\ IsUsable(r)
    /\ Serve(u, r)
    /\ IF \E q \in open : q.good /\ Matches(r, asked[q.n])
       THEN UNCHANGED <<asked, open>>
       ELSE Ask(u, {})
    /\ UNCHANGED <<pages, date, now, answers, stored, passed>>

\* The response goes to the user for whom it was made.  It is stored if that
\* is allowed, and if it is newer than what it replaces.
Store(q, a) ==
    LET r == [version |-> a.version, user |-> MadeFor(a.version, asked[q.n]),
              date |-> a.date, born |-> BornOf(q, a)]
        replaced == {s \in stored : SameVariant(r, s)}
    IN  IF /\ q.good
           /\ MayStore(KindOf(r))
           /\ \A s \in replaced : IsNewer(r, s)
        THEN (stored \ replaced) \cup {r}
        ELSE stored

Receive(q, a) ==
    /\ q \in open /\ a \in answers /\ a.n = q.n
    /\ open' = open \ {q}
    /\ stored' = Store(q, a)
    /\ LET u == asked[q.n]
       IN  told' = IF u \notin q.for THEN told ELSE [told EXCEPT ![u] =
                      [version |-> a.version, user |-> MadeFor(a.version, u),
                       age |-> a.age]]
    /\ UNCHANGED <<pages, date, now, asked, answers, passed>>

\* The request times out.  stale-if-error may still serve its user.
GiveUp(q) ==
    /\ q \in open /\ open' = open \ {q}
    /\ LET u == asked[q.n]
           old == {r \in stored : Matches(r, u) /\ IsUsable(r)}
       IN  IF u \notin q.for THEN UNCHANGED told
           ELSE IF old = {} THEN told' = [told EXCEPT ![u] = Failed]
           ELSE \E r \in old : Serve(u, r)
    /\ UNCHANGED <<pages, date, now, asked, answers, stored, passed>>

\* An unsafe method has succeeded.  The page is removed, and the responses
\* in flight will not be stored, since they may predate the write.
Invalidate(v) ==
    /\ v \in Version \ (passed \cup {1})
    /\ passed' = passed \cup {v}
    /\ stored' = {}
    /\ open' = {[q EXCEPT !.good = FALSE] : q \in open}
    /\ UNCHANGED <<pages, date, now, asked, answers, told>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The origin.                                                             *)
(***************************************************************************)
Write(kind) ==
    /\ Len(pages) < MaxVersion
    /\ pages' = Append(pages, [kind |-> kind, since |-> date])
    /\ UNCHANGED <<date, now, asked, open, answers, stored, told, passed>>

\* An upstream cache may have stored the response for `age' seconds, but not
\* across a write that it has forwarded itself.
Respond(n, v, age) ==
    /\ n \in DOMAIN asked /\ \A a \in answers : a.n # n
    /\ v \in Version
    /\ v < Len(pages) => age > 0 /\ pages[v + 1].since >= date - age
    /\ pages[v].since <= date - age
    /\ \A w \in passed : v >= w
    /\ answers' = answers \cup
        {[n |-> n, version |-> v, date |-> date - age, age |-> age]}
    /\ UNCHANGED <<pages, date, now, asked, open, stored, told, passed>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Time, and faults: eviction and a crash of the cache.                    *)
(***************************************************************************)
TickOrigin ==
    /\ date < MaxDate /\ date' = date + 1
    /\ UNCHANGED <<pages, now, asked, open, answers, stored, told, passed>>

TickCache ==
    /\ now < MaxNow /\ now' = now + 1
    /\ UNCHANGED <<pages, date, asked, open, answers, stored, told, passed>>

Evict ==
    /\ stored # {} /\ stored' = {}
    /\ UNCHANGED <<pages, date, now, asked, open, answers, told, passed>>

Crash ==
    /\ stored' = {} /\ open' = {} /\ now' = 0
    /\ UNCHANGED <<pages, date, asked, answers, told, passed>>

----------------------------------------------------------------------------
Next ==
    \/ \E u \in User :
        \/ Forward(u)
        \/ \E q \in open : Join(u, q)
        \/ \E r \in stored : ServeFresh(u, r) \/ ServeStale(u, r)
    \/ \E q \in open : GiveUp(q) \/ \E a \in answers : Receive(q, a)
    \/ \E v \in Version : Invalidate(v)
    \/ \E kind \in Kind : Write(kind)
    \/ \E n \in DOMAIN asked, v \in Version, age \in Upstream :
        Respond(n, v, age)
    \/ TickOrigin \/ TickCache \/ Evict \/ Crash

Spec == Init /\ [][Next]_vars

============================================================================
