--------------------------- MODULE ReadConsistency ---------------------------
(***************************************************************************)
(* Reads from the replicas of a Raft group: strong (read index; Ongaro,    *)
(* "Consensus: Bridging Theory and Practice", 2014, section 6.4), in a     *)
(* session (Terry et al., "Session Guarantees for Weakly Consistent        *)
(* Replicated Data", PDIS 1994), and any (whatever a replica has applied). *)
(*                                                                         *)
(* Raft is used through its guarantees, which specs/raft checks: there is  *)
(* one sequence of committed writes, each replica applies a prefix of it,  *)
(* and a confirmed read index covers every write that had ended before.    *)
(* ReadIndex.tla shows why the last one holds.                             *)
(*                                                                         *)
(* A state of the store is its revision here: there are no keys or values. *)
(* A reply that was sent may arrive at any time, or never.  Lease reads    *)
(* and bounded reads need clocks.  They count as "any" here, and           *)
(* ReadClocks.tla says how stale they can be.                              *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Replica,
    Client,
    MaxWrites  \* a bound: how many writes clients invoke

VARIABLES
    writes,    \* how many writes clients have invoked
    revision,  \* the revision of the last committed write; 1 without any
    applied,   \* applied[r]: the revision of the store of r; 0 while r is down
    latest,    \* the highest revision that any client has seen
    token,     \* token[c]: the session token of c
    open,      \* open[c]: the level of its read, "write", or "none"
    floor,     \* floor[c]: the value of `latest' when the operation began
    replies    \* replies[c]: the revisions in the replies to its open read

clients == <<writes, latest, token, open, floor>>
vars == <<revision, applied, clients, replies>>

Levels == INSTANCE ReadLevels

Kind == Levels!Kind
Max(m, n) == Levels!Max(m, n)
Revision == 1..(MaxWrites + 1)

TypeOK ==
    /\ writes \in 0..MaxWrites
    /\ revision \in Revision
    /\ applied \in [Replica -> Revision \cup {0}]
    /\ latest \in Revision \cup {0}
    /\ token \in [Client -> 0..latest]
    /\ open \in [Client -> Kind \cup {"none"}]
    /\ floor \in [Client -> 0..latest]
    /\ \A c \in Client : replies[c] \subseteq Revision

Init ==
    /\ Levels!Init
    /\ writes = 0
    /\ applied = [r \in Replica |-> 1]
    /\ replies = [c \in Client |-> {}]

----------------------------------------------------------------------------
(***************************************************************************)
(* The replicas.                                                           *)
(***************************************************************************)

\* A majority has the next write.  Raft's sessions execute each at most once.
Commit ==
    /\ revision <= writes
    /\ revision' = revision + 1
    /\ UNCHANGED <<applied, clients, replies>>

\* r applies committed entries, installs a snapshot, or restarts from its own.
Apply(r, n) ==
    /\ applied[r] < n /\ n <= revision
    /\ applied' = [applied EXCEPT ![r] = n]
    /\ UNCHANGED <<revision, clients, replies>>

\* The guarantee of a confirmed read index.
HasReadIndex(c, r) == applied[r] >= floor[c]

HasToken(c, r) == applied[r] >= token[c]

MayReply(c, r) ==
    CASE open[c] = "strong" -> HasReadIndex(c, r)
      [] open[c] = "session" -> HasToken(c, r)
      [] OTHER -> open[c] = "any"

Reply(c, r) ==
    /\ applied[r] > 0
    /\ MayReply(c, r)
    /\ replies' = [replies EXCEPT ![c] = @ \cup {applied[r]}]
    /\ UNCHANGED <<revision, applied, clients>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The clients.                                                            *)
(***************************************************************************)
Invoke(c, kind) ==
    /\ open[c] = "none"
    /\ kind = "write" => writes < MaxWrites
    /\ writes' = IF kind = "write" THEN writes + 1 ELSE writes
    /\ open' = [open EXCEPT ![c] = kind]
    /\ floor' = [floor EXCEPT ![c] = latest]
    /\ UNCHANGED <<revision, applied, latest, token, replies>>

End(c) ==
    /\ open' = [open EXCEPT ![c] = "none"]
    /\ floor' = [floor EXCEPT ![c] = 0]
    /\ replies' = [replies EXCEPT ![c] = {}]
    /\ UNCHANGED <<writes, revision, applied>>

\* A stale reply does not set the session back.
Merge(old, n) == Max(old, n)

\* A write is committed after all that had ended before it began.
Return(c, n) ==
    /\ IF open[c] = "write"
       THEN n > Max(floor[c], 1) /\ n <= revision
       ELSE n \in replies[c]
    /\ latest' = Max(latest, n)
    /\ token' = [token EXCEPT ![c] = Merge(@, n)]
    /\ End(c)

----------------------------------------------------------------------------
(***************************************************************************)
(* Faults.                                                                 *)
(***************************************************************************)
GiveUp(c) ==
    /\ open[c] # "none"
    /\ End(c)
    /\ UNCHANGED <<latest, token>>

\* A client that crashes restarts with an empty token.
Forget(c) ==
    /\ End(c)
    /\ token' = [token EXCEPT ![c] = 0]
    /\ UNCHANGED latest

Crash(r) ==
    /\ applied' = [applied EXCEPT ![r] = 0]
    /\ UNCHANGED <<revision, clients, replies>>

----------------------------------------------------------------------------
Next ==
    \/ Commit
    \/ \E r \in Replica, n \in 1..revision : Apply(r, n)
    \/ \E c \in Client :
        \/ \E kind \in Kind : Invoke(c, kind)
        \/ \E r \in Replica : Reply(c, r)
        \/ \E n \in 1..revision : Return(c, n)
    \/ \E c \in Client : GiveUp(c) \/ Forget(c)
    \/ \E r \in Replica : Crash(r)

Spec == Init /\ [][Next]_vars

Fairness ==
    /\ \A r \in Replica : WF_vars(Apply(r, revision))
    /\ \A c \in Client :
        /\ \A r \in Replica : WF_vars(Reply(c, r))
        /\ WF_vars(\E n \in replies[c] : Return(c, n))

FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
\* No replica shows a write that is not committed, and so may be rolled back.
PrefixOnlyInv == \A r \in Replica : applied[r] <= revision

\* A strong read shows all that any client had seen before it began.
LinReadInv ==
    \A c \in Client : open[c] = "strong" => \A n \in replies[c] : n >= floor[c]

\* A session read shows all that its client has written or read: read your
\* writes, and monotonic reads.
SessionReadInv ==
    \A c \in Client :
        open[c] = "session" => \A n \in replies[c] : n >= token[c]

RefinesReadLevels == Levels!Spec

\* When writes and crashes stop, all replicas show the same.
EventualConvergenceProp == <>[](\A r \in Replica : applied[r] = revision)

ReadsEndProp ==
    \A c \in Client : open[c] \in Kind \ {"write"} ~> open[c] = "none"

\* Expected to fail: without a session, a client can see less than before.
DebugAnyIsMonotonic == \A c \in Client : \A n \in replies[c] : n >= token[c]

============================================================================
