----------------------------- MODULE TextbookCdn ----------------------------
(***************************************************************************)
(* One page in a content delivery network (CDN). Nygren, Sitaraman and     *)
(* Sun, "The Akamai Network", 2010.                                        *)
(*                                                                         *)
(* The caches form a tree, with the origin, which owns the page, at its    *)
(* root. Readers ask a nearby leaf, an edge. A cache that has the page     *)
(* answers by itself: a hit. One that lacks it fetches it from its parent, *)
(* which is called a fill. Requests that arrive meanwhile wait for the     *)
(* same fill: they are collapsed. So each tier turns many requests into    *)
(* one, and the origin hears only from its own children.                   *)
(*                                                                         *)
(* The price is staleness. The origin tells no cache of a new version, so  *)
(* a copy is served until it expires. There is no clock here, and that may *)
(* happen at any moment.                                                   *)
(*                                                                         *)
(* A message that was sent may arrive at any later time, or twice. Not     *)
(* modelled: lost messages, crashes, purging, and routing.                 *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Reader,
  Cache,
  Origin,
  Parent,   \* Parent[n]: the node that a reader or a cache asks
  None

ASSUME Parent \in [Reader \cup Cache -> Cache \cup {Origin}]

VARIABLES
  newest,   \* at the origin: the version of the page, which stands for its text
  copy,     \* copy[c]: the version that cache c has stored, or None
  waiting,  \* waiting[c]: the requests that wait for the fill of cache c
  asked,    \* asked[n]: how many requests a reader or a cache has sent
  messages  \* every message that was ever sent

vars == <<newest, copy, waiting, asked, messages>>

Sent(type) == {m \in messages : m.type = type}

TypeOK ==
  /\ newest \in Nat
  /\ copy \in [Cache -> 0..newest \cup {None}]
  /\ \A c \in Cache : waiting[c] \subseteq {m \in Sent("Request") : m.dest = c}
  /\ asked \in [Reader \cup Cache -> Nat]
  /\ \A m \in messages : m.type \in {"Request", "Response"}

Init ==
  /\ newest = 0
  /\ copy = [c \in Cache |-> None]
  /\ waiting = [c \in Cache |-> {}]
  /\ asked = [n \in Reader \cup Cache |-> 0]
  /\ messages = {}

\* A request has a number, which its response repeats.
AskParent(n) ==
  /\ asked' = [asked EXCEPT ![n] = @ + 1]
  /\ messages' = messages \cup
       {[type |-> "Request", source |-> n, dest |-> Parent[n],
         id |-> asked[n] + 1]}

Answer(requests, version) ==
  messages' = messages \cup
    {[type |-> "Response", source |-> m.dest, dest |-> m.source,
      id |-> m.id, version |-> version] : m \in requests}

-----------------------------------------------------------------------------
(***************************************************************************)
(* Readers and the origin                                                  *)
(***************************************************************************)
Get(r) ==
  /\ AskParent(r)
  /\ UNCHANGED <<newest, copy, waiting>>

Publish ==
  /\ newest' = newest + 1
  /\ UNCHANGED <<copy, waiting, asked, messages>>

Respond(m) ==
  /\ m \in Sent("Request") /\ m.dest = Origin
  /\ Answer({m}, newest)
  /\ UNCHANGED <<newest, copy, waiting, asked>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* A cache. Every tier runs the same actions: to its parent, a cache is    *)
(* one more reader.                                                        *)
(***************************************************************************)
Hit(c, m) ==
  /\ m \in Sent("Request") /\ m.dest = c
  /\ copy[c] # None
  /\ Answer({m}, copy[c])
  /\ UNCHANGED <<newest, copy, waiting, asked>>

\* The first request that misses begins a fill ...
Miss(c, m) ==
  /\ m \in Sent("Request") /\ m.dest = c
  /\ copy[c] = None
  /\ waiting[c] = {}
  /\ waiting' = [waiting EXCEPT ![c] = {m}]
  /\ AskParent(c)
  /\ UNCHANGED <<newest, copy>>

\* ... and the others wait for it. Otherwise, when a popular page expires, all
\* its readers would reach the origin at once: a thundering herd.
Collapse(c, m) ==
  /\ m \in Sent("Request") /\ m.dest = c
  /\ waiting[c] # {}
  /\ waiting' = [waiting EXCEPT ![c] = @ \cup {m}]
  /\ UNCHANGED <<newest, copy, asked, messages>>

\* Only the response to the latest request counts. A late copy of an earlier one
\* could bring back a version that has expired.
Fill(c, m) ==
  /\ m \in Sent("Response") /\ m.dest = c
  /\ waiting[c] # {}
  /\ m.id = asked[c]
  /\ copy' = [copy EXCEPT ![c] = m.version]
  /\ waiting' = [waiting EXCEPT ![c] = {}]
  /\ Answer(waiting[c], m.version)
  /\ UNCHANGED <<newest, asked>>

\* The copy's time to live (TTL) is over, or the cache needs the space.
Expire(c) ==
  /\ copy[c] # None
  /\ copy' = [copy EXCEPT ![c] = None]
  /\ UNCHANGED <<newest, waiting, asked, messages>>

-----------------------------------------------------------------------------
Next ==
  \/ \E r \in Reader : Get(r)
  \/ Publish
  \/ \E m \in messages : Respond(m)
  \/ \E c \in Cache, m \in messages :
       Hit(c, m) \/ Miss(c, m) \/ Collapse(c, m) \/ Fill(c, m)
  \/ \E c \in Cache : Expire(c)

Spec == Init /\ [][Next]_vars

IsAnswered(request) ==
  \E m \in Sent("Response") : m.dest = request.source /\ m.id = request.id

\* The parent of a reader or a cache handles a request that it waits for.
Serve(n) ==
  \E m \in Sent("Request") :
    /\ m.source = n /\ ~IsAnswered(m)
    /\ IF m.dest = Origin THEN Respond(m)
       ELSE Hit(m.dest, m) \/ Miss(m.dest, m) \/ Collapse(m.dest, m)

\* WF says that an action which stays enabled is eventually taken.
FairSpec ==
  /\ Spec
  /\ \A n \in Reader \cup Cache : WF_vars(Serve(n))
  /\ \A c \in Cache : WF_vars(\E m \in messages : Fill(c, m))

-----------------------------------------------------------------------------
(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
\* However many readers there are, a cache has at most one unanswered request at
\* its parent. So the origin has at most one for each of its children.
OneFillInv ==
  \A c \in Cache :
    Cardinality({m \in Sent("Request") : m.source = c /\ ~IsAnswered(m)}) <= 1

\* A cache never goes back to an older version than one that it has served.
NeverOlderInv ==
  \A c \in Cache, m \in Sent("Response") :
    m.source = c /\ copy[c] # None => copy[c] >= m.version

\* A response answers a request. If a cache sends it, it has a version that this
\* cache was given.
GenuineInv ==
  \A m \in Sent("Response") :
    /\ \E n \in Sent("Request") :
         n.source = m.dest /\ n.dest = m.source /\ n.id = m.id
    /\ m.source \in Cache =>
         \E n \in Sent("Response") : n.dest = m.source /\ n.version = m.version

\* Every fill ends. ~> reads "leads to".
FillEndsProp == \A c \in Cache : waiting[c] # {} ~> waiting[c] = {}

\* Expected to fail: a cache can have a version that the origin has replaced.
DebugNeverStale == \A c \in Cache : copy[c] \in {None, newest}

=============================================================================
