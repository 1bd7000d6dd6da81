--------------------------- MODULE TextbookDynamo ---------------------------
(***************************************************************************)
(* One key of a store without a leader: DeCandia et al., "Dynamo", 2007,   *)
(* sections 4.4, 4.5 and 4.7. impl/dynamo-store/textbook.ts has a function *)
(* for each action.                                                        *)
(*                                                                         *)
(* A client sends each request to all N replicas. A put waits for W of     *)
(* them, and a get for R. Vector clocks tell which version replaces which. *)
(*                                                                         *)
(* A message that was sent stays in `messages', so it may arrive late,     *)
(* twice or never. A replica's whole state is on disk, so a crash changes  *)
(* nothing. Left out: the ring, sloppy quorums, Merkle trees and deletion. *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

\* A get can rely on a put only if R + W > Cardinality(Replica).
CONSTANTS Replica, Client, Value, R, W

VARIABLES
  \* Of each replica:
  versions,   \* the versions that it stores; more than one are siblings
  \* Of each client:
  phase,      \* "idle", "put" or "get"
  request,    \* the number of its latest request
  context,    \* a vector clock that covers all it has read or written
  heard,      \* the replicas that have answered its latest request
  found,      \* the version that it puts, or those that its get has found
  \* The network:
  messages,   \* all messages ever sent
  \* Only the properties read these two:
  confirmed,  \* the versions whose put has returned
  expected    \* for each client: `confirmed', when its latest get began

clients == <<phase, request, context, heard, found>>
history == <<confirmed, expected>>
vars == <<versions, clients, messages, history>>

(***************************************************************************)
(* Versions (section 4.4)                                                  *)
(***************************************************************************)
\* A version's vector clock says how many puts of each client it includes.
Clock == [Client -> Nat]
Version == [value : Value, clock : Clock]

\* The writer of a knew b, so a may replace it. If neither version descends from
\* the other, they are concurrent.
Descends(a, b) == \A c \in Client : a.clock[c] >= b.clock[c]

\* Drops the versions that another one replaces. Concurrent ones all stay, since
\* only the application knows how to merge them.
Reconcile(all) == {v \in all : \A other \in all \ {v} : ~Descends(other, v)}

\* The smallest vector clock that covers all of these.
Merge(clocks) ==
  [c \in Client |->
    CHOOSE n \in {clock[c] : clock \in clocks} :
      \A clock \in clocks : clock[c] <= n]

TypeOK ==
  /\ versions \in [Replica -> SUBSET Version]
  /\ phase \in [Client -> {"idle", "put", "get"}]
  /\ request \in [Client -> Nat]
  /\ context \in [Client -> Clock]
  /\ heard \in [Client -> SUBSET Replica]
  /\ found \in [Client -> SUBSET Version]

Init ==
  /\ versions = [r \in Replica |-> {}]
  /\ phase = [c \in Client |-> "idle"]
  /\ request = [c \in Client |-> 0]
  /\ context = [c \in Client |-> [other \in Client |-> 0]]
  /\ heard = [c \in Client |-> {}]
  /\ found = [c \in Client |-> {}]
  /\ messages = {}
  /\ confirmed = {}
  /\ expected = [c \in Client |-> {}]

Send(some) == messages' = messages \cup some

\* c sends its next request to all replicas.
Ask(c, type, carried) ==
  /\ request' = [request EXCEPT ![c] = @ + 1]
  /\ heard' = [heard EXCEPT ![c] = {}]
  /\ found' = [found EXCEPT ![c] = carried]
  /\ Send({[type |-> type, source |-> c, dest |-> r,
            request |-> request[c] + 1, versions |-> carried] : r \in Replica})

Reply(r, m, carried) ==
  Send({[type |-> "Reply", source |-> r, dest |-> m.source,
         request |-> m.request, versions |-> carried]})

Repairs(source, replicas, carried) ==
  {[type |-> "Repair", source |-> source, dest |-> r, versions |-> carried]
     : r \in replicas}

(***************************************************************************)
(* Clients (section 4.5)                                                   *)
(***************************************************************************)
\* The new version replaces all that its client has seen, and nothing else.
Put(c, value) ==
  /\ phase[c] = "idle"
  /\ phase' = [phase EXCEPT ![c] = "put"]
  /\ context' = [context EXCEPT ![c][c] = @ + 1]
  /\ Ask(c, "Put", {[value |-> value, clock |-> context'[c]]})
  /\ expected' = [expected EXCEPT ![c] = {}]
  /\ UNCHANGED <<versions, confirmed>>

Get(c) ==
  /\ phase[c] = "idle"
  /\ phase' = [phase EXCEPT ![c] = "get"]
  /\ Ask(c, "Get", {})
  /\ expected' = [expected EXCEPT ![c] = confirmed]
  /\ UNCHANGED <<versions, context, confirmed>>

\* A late reply to an earlier request says nothing about this one.
IsCurrent(c, m) == m.request = request[c]

Collect(c, m) ==
  /\ m.type = "Reply" /\ phase[c] # "idle"
  /\ IsCurrent(c, m)
  /\ heard' = [heard EXCEPT ![c] = @ \cup {m.source}]
  /\ found' = [found EXCEPT ![c] = Reconcile(@ \cup m.versions)]
  /\ UNCHANGED <<versions, phase, request, context, messages, history>>

\* The other N - W replicas may get the version later, or never.
EndPut(c) ==
  /\ phase[c] = "put"
  /\ Cardinality(heard[c]) >= W
  /\ phase' = [phase EXCEPT ![c] = "idle"]
  /\ confirmed' = confirmed \cup found[c]
  /\ UNCHANGED <<versions, request, context, heard, found, messages, expected>>

\* The get returns found[c]. Any R replicas include one of the W that took a
\* confirmed put. Read repair: the result also goes back to the replicas, but
\* the client does not wait for that.
EndGet(c) ==
  /\ phase[c] = "get"
  /\ Cardinality(heard[c]) >= R
  /\ phase' = [phase EXCEPT ![c] = "idle"]
  /\ context' = [context EXCEPT
       ![c] = Merge({@} \cup {v.clock : v \in found[c]})]
  /\ Send(Repairs(c, heard[c], found[c]))
  /\ UNCHANGED <<versions, request, heard, found, history>>

\* Too few replicas answer in time. A put is not undone, and may still be read.
GiveUp(c) ==
  /\ phase[c] # "idle"
  /\ phase' = [phase EXCEPT ![c] = "idle"]
  /\ expected' = [expected EXCEPT ![c] = {}]
  /\ UNCHANGED <<versions, request, context, heard, found, messages, confirmed>>

(***************************************************************************)
(* Replicas                                                                *)
(***************************************************************************)
\* The order of arrival does not matter, so replicas need not agree on one.
Store(r, m) ==
  /\ m.type \in {"Put", "Repair"}
  /\ versions' = [versions EXCEPT ![r] = Reconcile(@ \cup m.versions)]
  /\ IF m.type = "Put" THEN Reply(r, m, {}) ELSE UNCHANGED messages
  /\ UNCHANGED <<clients, history>>

Answer(r, m) ==
  /\ m.type = "Get"
  /\ Reply(r, m, versions[r])
  /\ UNCHANGED <<versions, clients, history>>

\* Anti-entropy (section 4.7) repairs a key even if no client reads it.
Synchronize(r) ==
  /\ versions[r] # {}
  /\ Send(Repairs(r, Replica \ {r}, versions[r]))
  /\ UNCHANGED <<versions, clients, history>>

Next ==
  \/ \E c \in Client :
       \/ \E value \in Value : Put(c, value)
       \/ Get(c) \/ EndPut(c) \/ EndGet(c) \/ GiveUp(c)
  \/ \E m \in messages :
       Collect(m.dest, m) \/ Store(m.dest, m) \/ Answer(m.dest, m)
  \/ \E r \in Replica : Synchronize(r)

Spec == Init /\ [][Next]_vars

\* WF says that an action which stays enabled is eventually taken. A Put is sent
\* once, and may never arrive. Anti-entropy repeats, so its messages do.
StoreRepair(r) ==
  \E m \in messages : m.type = "Repair" /\ m.dest = r /\ Store(r, m)

FairSpec ==
  Spec /\ \A r \in Replica : WF_vars(Synchronize(r)) /\ WF_vars(StoreRepair(r))

(***************************************************************************)
(* What the store guarantees                                               *)
(***************************************************************************)
\* These versions have v itself, or one whose writer knew it. That trusts the
\* vector clocks. NoLostPutProp of MCTextbookDynamoSiblings does without them.
Includes(some, v) == \E other \in some : Descends(other, v)

\* A get includes every put that returned before the get began. A put that is
\* still in progress may be found by one get and missed by the next.
FreshReadInv ==
  \A c \in Client :
    phase[c] = "idle" => \A v \in expected[c] : Includes(found[c], v)

\* No confirmed put is lost, not even to a concurrent one: W replicas have it.
DurableInv ==
  \A v \in confirmed :
    Cardinality({r \in Replica : Includes(versions[r], v)}) >= W

\* A replica keeps several versions only if they are concurrent.
SiblingsInv ==
  \A r \in Replica : \A a, b \in versions[r] : a # b => ~Descends(a, b)

\* Eventual consistency. <>[] reads "from some time on": if the clients stop
\* making requests, then from some time on all replicas have the same versions.
ConvergenceProp ==
  <>[][FALSE]_request => <>[](\A r, s \in Replica : versions[r] = versions[s])
=============================================================================
