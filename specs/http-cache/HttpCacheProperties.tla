------------------------ MODULE HttpCacheProperties ------------------------
(***************************************************************************)
(* The properties of HttpCache.tla.                                        *)
(***************************************************************************)
EXTENDS HttpCache

Served == {told[u] : u \in User} \ {Nothing, Failed}

\* No user gets a page that was made for another.
PrivateStaysPrivateInv ==
    \A u \in User : \A r \in {told[u]} \cap Served :
        KindOf(r) \in {"private", "personal", "secret"} => r.user = u

\* No user gets the variant of another.
VaryRespectedInv ==
    \A u \in User : \A r \in {told[u]} \cap Served :
        KindOf(r) = "varied" => r.user = u

\* A no-store response is never stored.
NoStoreHonouredInv == \A r \in stored : KindOf(r) # "secret"

\* A newer response is never replaced by an older one.
MonotoneProp ==
    [][\A r \in stored, s \in stored' \ stored :
        r \notin stored' => s.version >= r.version]_vars

\* After a write through the cache, nothing older is in it.
InvalidatedByUnsafeInv == \A r \in stored, v \in passed : r.version >= v

----------------------------------------------------------------------------
(***************************************************************************)
(* Bounded staleness assumes that both clocks run at the same rate.  Their *)
(* values may differ.                                                      *)
(***************************************************************************)
SteadyTick ==
    /\ date < MaxDate
    /\ date' = date + 1
    /\ now' = now + 1
    /\ UNCHANGED <<pages, asked, open, answers, stored, told, passed>>

\* For how long there has been a newer version.
LagOf(v) == IF v = Len(pages) THEN 0 ELSE date - pages[v + 1].since

\* A response that may be served was current recently enough.
StaleBoundInv ==
    \A r \in stored : IsUsable(r) => LagOf(r.version) < Lifetime + Grace

\* A write ends when the cache has passed on its success, or by itself when
\* the old responses are too old.
Ended ==
    {1} \cup passed \cup {v \in 2..Len(pages) :
                            date - pages[v].since >= Lifetime + Grace}

StaleRegister == INSTANCE StaleRegister WITH
    newest   <- Len(pages) - 1,
    ended    <- (CHOOSE v \in Ended : \A w \in Ended : w <= v) - 1,
    readable <- {r.version - 1 : r \in {s \in stored : IsUsable(s)}}

RefinesStaleRegister == StaleRegister!Spec

----------------------------------------------------------------------------
(***************************************************************************)
(* Liveness.  The origin may be down for ever; then requests time out.     *)
(***************************************************************************)
\* A collapsed request that the response does not match is handled again.
HandleRequest(u) ==
    \/ Forward(u)
    \/ \E r \in stored : ServeFresh(u, r) \/ ServeStale(u, r)

FairSpec ==
    /\ Spec
    /\ WF_vars(TickOrigin)
    /\ WF_vars(\E q \in open : GiveUp(q))
    /\ \A u \in User : WF_vars(HandleRequest(u))

\* Every waiting user gets a response.
AnsweredProp ==
    \A u \in User : (\E q \in open : u \in q.for) ~> told[u] # Nothing

\* When the writes are over, nothing old is served for ever.
ConvergesAfterExpiryProp == StaleRegister!Converges

----------------------------------------------------------------------------
\* Expected to fail: a user can get an outdated version.
DebugServesOld == \A u \in User : \A r \in Served : r.version = Len(pages)

\* Expected to fail: an older response can arrive after a newer one.
DebugTooOld ==
    \A q \in open, a \in answers, r \in stored :
        q.n = a.n /\ q.good => a.version >= r.version

============================================================================
