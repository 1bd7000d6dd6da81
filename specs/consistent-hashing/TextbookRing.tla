---------------------------- MODULE TextbookRing ----------------------------
(***************************************************************************)
(* Consistent hashing, as it was invented: to spread the pages of a web    *)
(* cache over servers that come and go. Karger et al., "Consistent Hashing *)
(* and Random Trees", STOC 1997.                                           *)
(*                                                                         *)
(* A hash function puts servers and keys on one circle, the ring. A key    *)
(* belongs to the first server clockwise from it. A server that joins      *)
(* takes over the arc before its own position, and one that leaves passes  *)
(* its arc to the next server. No other key moves, whereas with "hash      *)
(* modulo the number of servers" nearly all do.                            *)
(*                                                                         *)
(* Each client computes the owner by itself, from the servers that it      *)
(* knows: its view. Views may differ. Since the servers are caches, a key  *)
(* that moves costs one miss, and no data is handed over.                  *)
(*                                                                         *)
(* A message that was sent may arrive at any later time, twice, or never.  *)
(* Not modelled: the content of a page, which never changes; how clients   *)
(* learn of servers; virtual nodes; replication.                           *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
  Client,
  Server,
  Key,
  First,     \* the servers that every client knows at first
  RingSize,  \* the positions on the ring are 0 .. RingSize - 1
  Hash       \* Hash[x]: the position of a server or a key

ASSUME First \subseteq Server /\ First # {}
ASSUME Hash \in [Server \cup Key -> 0..(RingSize - 1)]
ASSUME \A s, t \in Server : Hash[s] = Hash[t] => s = t

VARIABLES
  view,     \* view[c]: the servers on the ring, as far as client c knows
  cached,   \* cached[s]: the keys whose pages server s has
  messages  \* every message that was ever sent

vars == <<view, cached, messages>>

View == (SUBSET Server) \ {{}}

TypeOK ==
  /\ view \in [Client -> View]
  /\ cached \in [Server -> SUBSET Key]
  /\ \A m \in messages : m.type \in {"Get", "Page"} /\ m.key \in Key

Init ==
  /\ view = [c \in Client |-> First]
  /\ cached = [s \in Server |-> {}]
  /\ messages = {}

Send(m) == messages' = messages \cup {m}

-----------------------------------------------------------------------------
(***************************************************************************)
(* The ring                                                                *)
(***************************************************************************)
\* How far it is from the key to the server, clockwise. After the last position
\* comes the first. This does not depend on which other servers there are, and
\* all the properties below follow from that.
Distance(key, s) == (Hash[s] + RingSize - Hash[key]) % RingSize

Owner(key, servers) ==
  CHOOSE s \in servers :
    \A other \in servers : Distance(key, s) <= Distance(key, other)

-----------------------------------------------------------------------------
(***************************************************************************)
(* A client                                                                *)
(***************************************************************************)
\* It learns of a new server. No other node is told, and nothing is copied.
Join(c, s) ==
  /\ s \notin view[c]
  /\ view' = [view EXCEPT ![c] = @ \cup {s}]
  /\ UNCHANGED <<cached, messages>>

\* It learns that a server was removed, or has failed. One must remain.
Leave(c, s) ==
  /\ s \in view[c]
  /\ view[c] # {s}
  /\ view' = [view EXCEPT ![c] = @ \ {s}]
  /\ UNCHANGED <<cached, messages>>

Get(c, key) ==
  /\ Send([type |-> "Get", source |-> c, dest |-> Owner(key, view[c]),
           key |-> key])
  /\ UNCHANGED <<view, cached>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* A server. It knows nothing of the ring, and serves any key.             *)
(***************************************************************************)
Reply(m, isHit) ==
  Send([type |-> "Page", source |-> m.dest, dest |-> m.source,
        key |-> m.key, isHit |-> isHit])

Hit(s, m) ==
  /\ m \in messages /\ m.dest = s
  /\ m.key \in cached[s]
  /\ Reply(m, TRUE)
  /\ UNCHANGED <<view, cached>>

\* The server fetches the page from the web site. This is the cost that the ring
\* keeps low.
Miss(s, m) ==
  /\ m \in messages /\ m.dest = s
  /\ m.key \notin cached[s]
  /\ cached' = [cached EXCEPT ![s] = @ \cup {m.key}]
  /\ Reply(m, FALSE)
  /\ UNCHANGED view

-----------------------------------------------------------------------------
Next ==
  \/ \E c \in Client, s \in Server : Join(c, s) \/ Leave(c, s)
  \/ \E c \in Client, key \in Key : Get(c, key)
  \/ \E s \in Server, m \in messages : Hit(s, m) \/ Miss(s, m)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
\* A key moves only to a server that joins, or from one that leaves: never
\* between two that stay. The paper calls this monotonicity.
MinimalMovementProp ==
  [][\A c \in Client, key \in Key :
       LET old == Owner(key, view[c])
           new == Owner(key, view'[c])
       IN  old # new => new \notin view[c] \/ old \notin view'[c]]_vars

\* Two clients disagree on the owner of a key only if one of them does not know
\* the other's choice. So views that differ a little put a page on few servers.
ConsistentInv ==
  \A c, d \in Client, key \in Key :
    LET mine == Owner(key, view[c])
        yours == Owner(key, view[d])
    IN  mine # yours => mine \notin view[d] \/ yours \notin view[c]

\* A server that sends a page has it, and has fetched it only if it lacked it.
ServedProp ==
  [][\A m \in messages' \ messages : m.type = "Page" =>
       /\ m.source \in Server
       /\ m.key \in cached'[m.source]
       /\ m.isHit = (m.key \in cached[m.source])]_vars

\* Expected to fail: a key can be on two servers. A cache of pages that never
\* change can afford that, but a store cannot.
DebugOneCopy == \A s, t \in Server : s # t => cached[s] \cap cached[t] = {}

=============================================================================
