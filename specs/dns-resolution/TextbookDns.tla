----------------------------- MODULE TextbookDns ----------------------------
(***************************************************************************)
(* Iterative resolution in the Domain Name System (DNS). RFC 1034,         *)
(* sections 4.3.2 and 5.3.3.                                               *)
(*                                                                         *)
(* The zones form a tree: the root, the top-level domains (TLDs) such as   *)
(* com, and below them the zones that have an address, such as shop.com. A *)
(* server that does not have the address refers the resolver to the zone   *)
(* below it. The resolver caches addresses and referrals, each for its     *)
(* time to live (TTL), so most lookups need no query, and few need the     *)
(* root.                                                                   *)
(*                                                                         *)
(* Each zone has one server, which has the zone's name. A message that was *)
(* sent may arrive at any later time, or twice. Not modelled: lost         *)
(* messages, crashes, forged responses, missing names, and changes of the  *)
(* tree.                                                                   *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Root,
  Parent,       \* Parent[z]: the zone that delegates to z
  Name,         \* the leaves of the tree, each of which has an address
  AddressTtl,
  ReferralTtl,
  Ticks,        \* the steps in which time passes
  None

VARIABLES
  now,          \* the time
  published,    \* published[n][v]: the time at which n got its v-th address
  addresses,    \* addresses[n]: the cached version and its expiry, or None
  referrals,    \* referrals[z]: the time until which the resolver knows zone z
  query,        \* the query that the resolver waits for, or None
  asked,        \* how many queries it has sent
  messages      \* every message that was ever sent

vars == <<now, published, addresses, referrals, query, asked, messages>>

Zone == DOMAIN Parent   \* all but the root

\* The zones from z up to the root.
RECURSIVE Path(_)
Path(z) == IF z = Root THEN {Root} ELSE {z} \cup Path(Parent[z])

\* The number of a version stands for the address.
Current(n) == Len(published[n])

Sent(type) == {m \in messages : m.type = type}

TypeOK ==
  /\ \A n \in Name : published[n] \in Seq(0..now)
  /\ \A n \in Name :
       addresses[n] # None => addresses[n].version \in 1..Current(n)
  /\ referrals \in [Zone -> Nat]
  /\ query \in [name : Name, zone : Zone \cup {Root}, at : 0..now] \cup {None}
  /\ \A m \in messages : m.id \in 1..asked

Init ==
  /\ now = 0
  /\ published = [n \in Name |-> <<0>>]
  /\ addresses = [n \in Name |-> None]
  /\ referrals = [z \in Zone |-> 0]
  /\ query = None
  /\ asked = 0
  /\ messages = {}

Elapse(ticks) ==
  /\ now' = now + ticks
  /\ UNCHANGED <<published, addresses, referrals, query, asked, messages>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* The servers                                                             *)
(***************************************************************************)
Publish(n) ==
  /\ published' = [published EXCEPT ![n] = Append(@, now)]
  /\ UNCHANGED <<now, addresses, referrals, query, asked, messages>>

\* A server above the name knows only which of its children leads there.
Refer(m) ==
  /\ m \in Sent("Query")
  /\ \E z \in Path(m.name) \ {Root} :
       /\ Parent[z] = m.dest
       /\ messages' = messages \cup
            {[type |-> "Referral", source |-> m.dest, dest |-> "resolver",
              id |-> m.id, zone |-> z]}
  /\ UNCHANGED <<now, published, addresses, referrals, query, asked>>

\* The name's own server is authoritative.
Answer(m) ==
  /\ m \in Sent("Query")
  /\ m.dest = m.name
  /\ messages' = messages \cup
       {[type |-> "Answer", source |-> m.dest, dest |-> "resolver",
         id |-> m.id, version |-> Current(m.name)]}
  /\ UNCHANGED <<now, published, addresses, referrals, query, asked>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* The resolver, with one lookup at a time                                 *)
(***************************************************************************)
\* A lookup may then be answered from the cache. That changes no variable, so it
\* is no action.
IsFresh(n) == addresses[n] # None /\ now < addresses[n].expires

Knows(z) == IF z = Root THEN TRUE ELSE now < referrals[z]

Ask(n, z) ==
  /\ query' = [name |-> n, zone |-> z, at |-> now]
  /\ asked' = asked + 1
  /\ messages' = messages \cup
       {[type |-> "Query", source |-> "resolver", dest |-> z,
         id |-> asked + 1, name |-> n]}

\* A lookup may begin at any known zone on the name's path. The lowest one saves
\* the most queries.
BeginLookup(n, z) ==
  /\ query = None
  /\ z \in Path(n)
  /\ Knows(z)
  /\ Ask(n, z)
  /\ UNCHANGED <<now, published, addresses, referrals>>

\* A response repeats the number of its query. An earlier one may be about
\* another name, or have an address that has expired.
IsAwaited(m) == query # None /\ m.id = asked

\* The delay of a response is unknown, so its TTL counts from the query. The
\* resolver may keep a record for less than its TTL.
Expiries(ttl) == (query.at + 1)..(query.at + ttl)

FollowReferral(m) ==
  /\ m \in Sent("Referral")
  /\ IsAwaited(m)
  /\ \E t \in Expiries(ReferralTtl) :
       referrals' = [referrals EXCEPT ![m.zone] = t]
  /\ Ask(query.name, m.zone)
  /\ UNCHANGED <<now, published, addresses>>

FinishLookup(m) ==
  /\ m \in Sent("Answer")
  /\ IsAwaited(m)
  /\ \E t \in Expiries(AddressTtl) :
       addresses' = [addresses EXCEPT ![query.name] =
                       [version |-> m.version, expires |-> t]]
  /\ query' = None
  /\ UNCHANGED <<now, published, referrals, asked, messages>>

-----------------------------------------------------------------------------
Next ==
  \/ \E ticks \in Ticks : Elapse(ticks)
  \/ \E n \in Name : Publish(n)
  \/ \E n \in Name, z \in Zone \cup {Root} : BeginLookup(n, z)
  \/ \E m \in messages :
       Refer(m) \/ Answer(m) \/ FollowReferral(m) \/ FinishLookup(m)

Spec == Init /\ [][Next]_vars

\* WF says that an action which stays enabled is eventually taken.
FairSpec ==
  /\ Spec
  /\ WF_vars(\E m \in messages : m.id = asked /\ (Refer(m) \/ Answer(m)))
  /\ WF_vars(\E m \in messages : FollowReferral(m) \/ FinishLookup(m))

-----------------------------------------------------------------------------
(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
\* The cache gives no address that was replaced a TTL ago, or earlier.
StaleBoundInv ==
  \A n \in Name :
    IsFresh(n) /\ addresses[n].version < Current(n) =>
      now < published[n][addresses[n].version + 1] + AddressTtl

\* A lookup ends with an address that was current at or after its last query.
AnsweredProp ==
  [][query # None /\ query' = None =>
       LET n == query.name
           address == addresses'[n]
       IN  /\ address # None /\ address.version \in 1..Current(n)
           /\ address.version < Current(n) =>
                published[n][address.version + 1] >= query.at]_vars

\* The resolver asks only the zones above a name, and the name's own.
OnPathInv == \A m \in Sent("Query") : m.dest \in Path(m.name)

\* An address comes only from a server at a leaf, never from the root or a TLD.
AuthoritativeInv == \A m \in Sent("Answer") : m.source \in Name

\* A lookup begins at the root, or at a zone whose referral has not expired. The
\* resolver cannot ask any other zone, because it does not know the server.
ReferredProp ==
  [][query = None /\ query' # None /\ query'.zone # Root =>
       now < referrals[query'.zone]]_vars

\* Each further query of a lookup goes one level down, so their number is at
\* most the depth of the tree.
DescendsProp ==
  [][query # None /\ query' # None /\ asked' # asked =>
       query'.zone \in {z \in Zone : Parent[z] = query.zone}]_vars

\* Every lookup ends. ~> reads "leads to".
ResolvesProp == query # None ~> query = None

\* Expected to fail: within the TTL, the cache can give a replaced address.
DebugNeverStale ==
  \A n \in Name : IsFresh(n) => addresses[n].version = Current(n)

=============================================================================
