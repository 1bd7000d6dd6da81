---------------------------- MODULE TextbookLease ---------------------------
(***************************************************************************)
(* Leader election by a lease, with fencing tokens. Gray and Cheriton,     *)
(* "Leases", SOSP 1989; Kleppmann, "How to do distributed locking", 2016.  *)
(*                                                                         *)
(* Clients compete for a lock at a lock store. The winner leads, and       *)
(* writes to a separate storage. The lock is a lease: it expires, so that  *)
(* a dead leader does not block the others for ever. But a leader that is  *)
(* only slow may then still write. So each lease has a number, its fencing *)
(* token, and the storage rejects a token that is lower than one it has    *)
(* seen.                                                                   *)
(*                                                                         *)
(* There are no clocks: a lease may expire at any moment, and its holder   *)
(* may notice at any other. A message that was sent may arrive at any      *)
(* later time, twice, or never. Not modelled: renewing and releasing a     *)
(* lease.                                                                  *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
  Client,
  Store,    \* the node that grants leases
  Storage,  \* the node that keeps the data
  Value,    \* what a leader may write
  None

VARIABLES
  holder,   \* at the store: the client that has the lease, or None
  issued,   \* at the store: the token of the latest lease, or 0
  token,    \* token[c]: the token of the latest lease that c has received, or 0
  leads,    \* leads[c]: whether c believes that it is the leader
  fence,    \* at the storage: the token with which data was written, or 0
  data,     \* at the storage: the value that was written last, or None
  messages  \* every message that was ever sent

vars == <<holder, issued, token, leads, fence, data, messages>>

TypeOK ==
  /\ holder \in Client \cup {None}
  /\ issued \in Nat
  /\ token \in [Client -> Nat]
  /\ leads \in [Client -> BOOLEAN]
  /\ fence \in Nat
  /\ data \in Value \cup {None}
  /\ \A m \in messages :
       m.type \in {"Acquire", "Granted", "Write", "Accepted", "Rejected"}

Init ==
  /\ holder = None
  /\ issued = 0
  /\ token = [c \in Client |-> 0]
  /\ leads = [c \in Client |-> FALSE]
  /\ fence = 0
  /\ data = None
  /\ messages = {}

Send(m) == messages' = messages \cup {m}

Sent(type) == {m \in messages : m.type = type}

-----------------------------------------------------------------------------
(***************************************************************************)
(* A client                                                                *)
(***************************************************************************)
Acquire(c) ==
  /\ ~leads[c]
  /\ Send([type |-> "Acquire", source |-> c, dest |-> Store])
  /\ UNCHANGED <<holder, issued, token, leads, fence, data>>

\* A client takes each lease once, however often its grant arrives.
Lead(c, m) ==
  /\ m \in Sent("Granted") /\ m.dest = c
  /\ m.token > token[c]
  /\ token' = [token EXCEPT ![c] = m.token]
  /\ leads' = [leads EXCEPT ![c] = TRUE]
  /\ UNCHANGED <<holder, issued, fence, data, messages>>

\* The first guard protects nothing: the lease may be over without c's
\* knowledge, or end while the write is in flight.
Write(c, value) ==
  /\ leads[c]
  /\ Send([type |-> "Write", source |-> c, dest |-> Storage,
           token |-> token[c], value |-> value])
  /\ UNCHANGED <<holder, issued, token, leads, fence, data>>

\* The lease is over by the client's own clock, or the client has crashed.
StepDown(c) ==
  /\ leads[c]
  /\ leads' = [leads EXCEPT ![c] = FALSE]
  /\ UNCHANGED <<holder, issued, token, fence, data, messages>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* The lock store                                                          *)
(***************************************************************************)
\* A compare-and-swap: testing the lock and taking it are one step, so only one
\* of two competing clients gets it. Without the test the fence would still keep
\* the data safe, but every request would depose the leader.
Grant(m) ==
  /\ m \in Sent("Acquire")
  /\ holder = None
  /\ holder' = m.source
  /\ issued' = issued + 1
  /\ Send([type |-> "Granted", source |-> Store, dest |-> m.source,
           token |-> issued'])
  /\ UNCHANGED <<token, leads, fence, data>>

\* The lease is over by the store's clock. Its holder may be dead or only
\* paused: the store cannot tell.
Expire ==
  /\ holder # None
  /\ holder' = None
  /\ UNCHANGED <<issued, token, leads, fence, data, messages>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* The storage. It never asks the lock store who leads, because the answer *)
(* could be outdated on arrival.                                           *)
(***************************************************************************)
Reply(m, type) ==
  Send([type |-> type, source |-> Storage, dest |-> m.source,
        token |-> m.token, value |-> m.value])

\* An equal token passes, since a leader may write many times.
Accept(m) ==
  /\ m \in Sent("Write")
  /\ m.token >= fence
  /\ fence' = m.token
  /\ data' = m.value
  /\ Reply(m, "Accepted")
  /\ UNCHANGED <<holder, issued, token, leads>>

Reject(m) ==
  /\ m \in Sent("Write")
  /\ m.token < fence
  /\ Reply(m, "Rejected")
  /\ UNCHANGED <<holder, issued, token, leads, fence, data>>

-----------------------------------------------------------------------------
Next ==
  \/ \E c \in Client :
       \/ Acquire(c)
       \/ \E m \in messages : Lead(c, m)
       \/ \E value \in Value : Write(c, value)
       \/ StepDown(c)
  \/ \E m \in messages : Grant(m) \/ Accept(m) \/ Reject(m)
  \/ Expire

Spec == Init /\ [][Next]_vars

\* The store's timer does fire. Nothing is required of a client: it may be dead.
FairSpec == Spec /\ WF_vars(Expire)

-----------------------------------------------------------------------------
(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
\* The data is from the latest leader that has written: no earlier leader has
\* overwritten it.
FencedInv == \A m \in Sent("Accepted") : m.token <= fence

\* Only a leader that has been replaced is rejected.
RejectedInv == \A m \in Sent("Rejected") : m.token < issued

\* Two clients never get the same token, or the fence could not tell them apart.
TokenUniqueInv ==
  /\ \A m, n \in Sent("Granted") : m.token = n.token => m.dest = n.dest
  /\ \A c, d \in Client : token[c] = token[d] /\ token[c] > 0 => c = d

\* No client takes the lock away from another one.
LeaseKeptProp == [][holder # None => holder' \in {holder, None}]_holder

\* The lock becomes free again, even if its holder is dead.
LeaseEndsProp == holder # None ~> holder = None

\* Expected to fail: two clients can believe at once that they lead.
DebugOneLeader == \A c, d \in Client : leads[c] /\ leads[d] => c = d

=============================================================================
