-------------------------- MODULE TextbookHttpCache -------------------------
(***************************************************************************)
(* One page in the cache of a browser. RFC 9111, sections 4.2 (freshness)  *)
(* and 4.3 (validation).                                                   *)
(*                                                                         *)
(* The origin server allows the browser to reuse a response for MaxAge     *)
(* ticks. During that time the stored page is fresh, and a read needs no   *)
(* request. Afterwards it is stale, and the browser revalidates it: it     *)
(* sends the page's entity tag (ETag), and if that is still current, the   *)
(* origin replies 304 Not Modified instead of sending the page again.      *)
(*                                                                         *)
(* A message that was sent may arrive at any later time, or twice. Not     *)
(* modelled: lost messages, crashes, shared caches, Vary, and serving      *)
(* stale pages.                                                            *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  MaxAge,     \* the freshness lifetime, from "Cache-Control: max-age"
  Ticks,      \* the steps in which time passes
  None

VARIABLES
  now,        \* the time
  published,  \* at the origin: published[v] is the time at which v appeared
  stored,     \* the cached version, and the time from which its age counts
  asked,      \* how many requests the browser has sent
  askedAt,    \* the time of the request that it waits for, or None
  shown,      \* the version that the user last got, and the time of that read
  messages    \* every message that was ever sent

vars == <<now, published, stored, asked, askedAt, shown, messages>>

\* The number of a version stands for both its text and its ETag.
Current == Len(published)

Sent(type) == {m \in messages : m.type = type}

TypeOK ==
  /\ published \in Seq(0..now)
  /\ stored \in [version : 1..Current, at : 0..now] \cup {None}
  /\ shown \in [version : 1..Current, at : 0..now] \cup {None}
  /\ askedAt \in 0..now \cup {None}
  /\ \A m \in messages : m.id \in 1..asked

Init ==
  /\ now = 0
  /\ published = <<0>>
  /\ stored = None
  /\ asked = 0
  /\ askedAt = None
  /\ shown = None
  /\ messages = {}

Elapse(ticks) ==
  /\ now' = now + ticks
  /\ UNCHANGED <<published, stored, asked, askedAt, shown, messages>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* The origin                                                              *)
(***************************************************************************)
Publish ==
  /\ published' = Append(published, now)
  /\ UNCHANGED <<now, stored, asked, askedAt, shown, messages>>

\* 200 OK, with the whole page. That is a correct response to every request.
SendPage(m) ==
  /\ m \in Sent("Get")
  /\ messages' = messages \cup
       {[type |-> "Page", source |-> "origin", dest |-> "browser",
         id |-> m.id, version |-> Current]}
  /\ UNCHANGED <<now, published, stored, asked, askedAt, shown>>

\* 304 Not Modified, without the page.
SendNotModified(m) ==
  /\ m \in Sent("Get")
  /\ m.ifNoneMatch = Current
  /\ messages' = messages \cup
       {[type |-> "NotModified", source |-> "origin", dest |-> "browser",
         id |-> m.id]}
  /\ UNCHANGED <<now, published, stored, asked, askedAt, shown>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* The browser. Its user reads the page again and again, one read at a     *)
(* time.                                                                   *)
(***************************************************************************)
IsFresh == stored # None /\ now - stored.at < MaxAge

Hit ==
  /\ askedAt = None
  /\ IsFresh
  /\ shown' = [version |-> stored.version, at |-> now]
  /\ UNCHANGED <<now, published, stored, asked, askedAt, messages>>

\* A request is always safe, so the browser may send one even if its page is
\* fresh, as it does when the user reloads.
Ask(etag) ==
  /\ askedAt = None
  /\ asked' = asked + 1
  /\ askedAt' = now
  /\ messages' = messages \cup
       {[type |-> "Get", source |-> "browser", dest |-> "origin",
         id |-> asked + 1, ifNoneMatch |-> etag]}
  /\ UNCHANGED <<now, published, stored, shown>>

Miss == Ask(None)

Revalidate == stored # None /\ Ask(stored.version)

\* A late copy of an earlier response says nothing about the page of today.
IsAwaited(m) == askedAt # None /\ m.id = asked

\* The browser cannot know how long the response was delayed, so the age counts
\* from the request.
AgeCountsFrom == askedAt

\* The user gets the page. A cache may store a response, but never has to.
Finish(version) ==
  /\ shown' = [version |-> version, at |-> askedAt]
  /\ stored' \in {[version |-> version, at |-> AgeCountsFrom], stored}
  /\ askedAt' = None
  /\ UNCHANGED <<now, published, asked, messages>>

ReceivePage(m) ==
  /\ m \in Sent("Page")
  /\ IsAwaited(m)
  /\ Finish(m.version)

ReceiveNotModified(m) ==
  /\ m \in Sent("NotModified")
  /\ IsAwaited(m)
  /\ Finish(stored.version)

-----------------------------------------------------------------------------
Respond(m) == SendPage(m) \/ SendNotModified(m)
Receive(m) == ReceivePage(m) \/ ReceiveNotModified(m)

Next ==
  \/ \E ticks \in Ticks : Elapse(ticks)
  \/ Publish
  \/ Hit \/ Miss \/ Revalidate
  \/ \E m \in messages :
       \/ SendPage(m) \/ SendNotModified(m)
       \/ ReceivePage(m) \/ ReceiveNotModified(m)

Spec == Init /\ [][Next]_vars

\* WF says that an action which stays enabled is eventually taken.
FairSpec ==
  /\ Spec
  /\ WF_vars(\E m \in messages : m.id = asked /\ Respond(m))
  /\ WF_vars(\E m \in messages : Receive(m))

-----------------------------------------------------------------------------
(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
\* The user never gets a version that had been replaced for MaxAge ticks when
\* the read began.
StaleBoundInv ==
  shown # None /\ shown.version < Current =>
    shown.at < published[shown.version + 1] + MaxAge

\* Every read ends. ~> reads "leads to".
ReadEndsProp == askedAt # None ~> askedAt = None

\* Expected to fail: within that bound, the user can get a replaced version.
DebugNeverStale ==
  shown # None /\ shown.version < Current =>
    shown.at <= published[shown.version + 1]

=============================================================================
