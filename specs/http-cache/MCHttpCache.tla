---------------------------- MODULE MCHttpCache ----------------------------
(***************************************************************************)
(* For the models in MCHttpCache*.cfg: bounds, and the bugs that the       *)
(* MCHttpCacheBroken*.cfg substitute for a definition.                     *)
(***************************************************************************)
EXTENDS HttpCacheProperties, TLC

Never == FALSE

Symmetric == Permutations(User)

\* Each user asks once.
AskOnce(u) ==
    /\ told[u] = Nothing
    /\ \A n \in DOMAIN asked : asked[n] # u
    /\ \A q \in open : u \notin q.for

\* The users share one browser, so they ask one after the other.
AskInTurn(u) ==
    /\ AskOnce(u)
    /\ \A q \in open : q.for = {}

\* The code forwards a request only if it can neither serve nor collapse it.
ForwardIfNeeded(u) ==
    /\ MayAsk(u)
    /\ \A r \in stored : Matches(r, u) => ~IsUsable(r)
    /\ \A q \in open : q.good => q.for = {}
    /\ Ask(u, {u})
    /\ UNCHANGED <<pages, date, now, answers, stored, told, passed>>

\* The writes are over before the first second is.
WriteEarly(kind) ==
    /\ date = 0
    /\ Len(pages) < MaxVersion
    /\ pages' = Append(pages, [kind |-> kind, since |-> date])
    /\ UNCHANGED <<date, now, asked, open, answers, stored, told, passed>>

----------------------------------------------------------------------------
\* A shared cache stores what was made for a request with Authorization.
StoresAuthorized(kind) == kind \in {"open", "varied", "personal"}

\* It stores the pages of users who are logged in, even those marked private.
StoresPrivate(kind) == kind \in {"open", "varied", "private"}

\* Vary is ignored.
MatchesAll(r, u) == TRUE

\* The Age of a response is not added.
BornAtRequest(q, a) == q.at

\* The age counts from the response, however slow it was.
BornAtResponse(q, a) == now - a.age

\* The last response to arrive is stored.
AlwaysNewer(r, s) == TRUE

\* A write through the cache does not invalidate.
InvalidateNothing(v) ==
    /\ v \in Version \ (passed \cup {1})
    /\ passed' = passed \cup {v}
    /\ UNCHANGED <<pages, date, now, asked, open, answers, stored, told>>

\* The page is removed, but a response in flight is still stored.
InvalidateStored(v) ==
    /\ v \in Version \ (passed \cup {1})
    /\ passed' = passed \cup {v}
    /\ stored' = {}
    /\ UNCHANGED <<pages, date, now, asked, open, answers, told>>

============================================================================
