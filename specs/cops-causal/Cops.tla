-------------------------------- MODULE Cops --------------------------------
(***************************************************************************)
(* COPS (Lloyd, Freedman, Kaminsky and Andersen, SOSP 2011, sections 4 and *)
(* 5). A put commits in the client's data centre. Another data centre      *)
(* applies it once its nearest dependencies are applied there.             *)
(*                                                                         *)
(* A version identifies a write and stands for its value; 0 is the absent  *)
(* value. Replication has no messages here: a write may be applied         *)
(* anywhere at any time, which covers loss, reordering and partitions. A   *)
(* shard's variables are durable, so its crash is a stuttering step. Read  *)
(* states what a get-transaction must return; CopsGt has its rounds.       *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, TLC

CONSTANTS
    Site, Key, Client,
    Shards,       \* shards are numbered 0..Shards - 1
    Owner,        \* Owner[d][k]: the shard of data centre d that stores k
    Home,         \* Home[c]: the data centre in which a session of c begins
    Collects,     \* whether the global checkpoint advances
    ClientsFail   \* whether clients give up and crash

ASSUME Owner \in [Site -> [Key -> 0..Shards - 1]] /\ Home \in [Client -> Site]

VARIABLES
    requests,    \* the puts that clients have sent
    writes,      \* writes[v]: the request that was given version v
    applied,     \* applied[d]: the versions that data centre d has applied
    clock,       \* clock[s]: the highest version that shard s has heard of
    checkpoint,  \* the highest global checkpoint that any shard knows
    session,     \* session[c]: the client library's state, and `seen`
    calls        \* calls[c]: a count of operations, to bound models

vars == <<requests, writes, applied, clock, checkpoint, session, calls>>

Shard == 0..Shards - 1
Version == DOMAIN writes
Max(S) == CHOOSE x \in S \cup {0} : \A y \in S : y <= x

\* Whether c may make this call next.  Configurations replace it.
MayCall(c, type, keys) == TRUE

\* `seen` is a history variable: all versions that the session has read or
\* written.  Properties use it, so they do not trust the shipped metadata.
NewSession(c) ==
  [site |-> Home[c], nearest |-> {}, seen |-> {}, putting |-> FALSE]

\* The causal past of a set of versions, including them.
RECURSIVE Past(_)
Past(S) ==
  LET more == S \cup UNION {writes[v].seen : v \in S}
  IN IF more = S THEN S ELSE Past(more)

Newest(S, k) == Max({v \in S : writes[v].key = k})

\* What a get returns: last-writer-wins.
Latest(d, k) == Newest(applied[d], k)

TypeOK ==
  /\ \A v \in Version : v \in Nat /\ writes[v] \in requests
  /\ \A d \in Site : applied[d] \subseteq Version
  /\ \A s \in Shard : clock[s] \in Version \cup {0}
  /\ checkpoint \in Version \cup {0}
  /\ \A c \in Client :
       /\ session[c].site \in Site
       /\ session[c].nearest \subseteq session[c].seen
       /\ session[c].seen \subseteq Version

Init ==
  /\ requests = {}
  /\ writes = <<>>
  /\ applied = [d \in Site |-> {}]
  /\ clock = [s \in Shard |-> 0]
  /\ checkpoint = 0
  /\ session = [c \in Client |-> NewSession(c)]
  /\ calls = [c \in Client |-> 0]

-----------------------------------------------------------------------------
\* The client library.

PutsBy(c) == Cardinality({r \in requests : r.client = c})

Calls(c, type, keys) ==
  /\ ~session[c].putting
  /\ MayCall(c, type, keys)
  /\ calls' = [calls EXCEPT ![c] = @ + 1]

\* A reply carries a checkpoint h, and the client forgets what is below it.
Known == {h \in Version \cup {0} : h <= checkpoint}
Above(S, h) == {v \in S : v > h}
NearestAfterRead(c, versions) == session[c].nearest \cup versions

SendPut(c, k) ==
  /\ Calls(c, "put", {k})
  /\ requests' = requests \cup
       {[client |-> c, number |-> PutsBy(c) + 1, key |-> k,
         site |-> session[c].site, nearest |-> session[c].nearest,
         seen |-> session[c].seen]}
  /\ session' = [session EXCEPT ![c].putting = TRUE]
  /\ UNCHANGED <<writes, applied, clock, checkpoint>>

FinishPut(c, v, h) ==
  /\ session[c].putting
  /\ writes[v].client = c /\ writes[v].number = PutsBy(c)
  /\ session' = [session EXCEPT ![c].putting = FALSE,
                                ![c].nearest = Above({v}, h),
                                ![c].seen = @ \cup {v}]
  /\ UNCHANGED <<requests, writes, applied, clock, checkpoint, calls>>

\* No key is older than a write that the session or another result follows.
IsConsistentCut(c, keys, versions) ==
  LET past == Past(session[c].seen \cup versions)
  IN \A k \in keys : Newest(versions, k) = Newest(past, k)

\* A get or a get-transaction returns; a key without a version is absent.
Read(c, keys, versions, h) ==
  /\ Calls(c, "read", keys)
  /\ versions \subseteq applied[session[c].site]
  /\ IsConsistentCut(c, keys, versions)
  /\ session' =
       [session EXCEPT ![c].nearest = Above(NearestAfterRead(c, versions), h),
                       ![c].seen = @ \cup versions]
  /\ UNCHANGED <<requests, writes, applied, clock, checkpoint>>

RECURSIVE Results(_, _)
Results(d, keys) ==
  IF keys = {} THEN {{}}
  ELSE LET k == CHOOSE x \in keys : TRUE
           rest == Results(d, keys \ {k})
           ofKey == {v \in applied[d] : writes[v].key = k}
       IN rest \cup {S \cup {v} : S \in rest, v \in ofKey}

MayEnter(c, d) == session[c].nearest \subseteq applied[d]

Move(c, d) ==
  /\ Calls(c, "move", {})
  /\ MayEnter(c, d)
  /\ session' = [session EXCEPT ![c].site = d]
  /\ UNCHANGED <<requests, writes, applied, clock, checkpoint>>

-----------------------------------------------------------------------------
\* The shards.

NextVersion(s, r) ==
  (Max(r.nearest \cup {clock[s]}) \div Shards + 1) * Shards + s

Put(r) ==
  LET s == Owner[r.site][r.key]
      v == NextVersion(s, r)
  IN /\ \A u \in Version : writes[u] # r
     /\ writes' = writes @@ (v :> r)
     /\ applied' = [applied EXCEPT ![r.site] = @ \cup {v}]
     /\ clock' = [clock EXCEPT ![s] = v]
     /\ UNCHANGED <<requests, checkpoint, session, calls>>

IsSatisfied(d, u) == u \in applied[d]

Apply(d, v) ==
  /\ v \notin applied[d]
  /\ \A u \in writes[v].nearest : IsSatisfied(d, u)
  /\ applied' = [applied EXCEPT ![d] = @ \cup {v}]
  /\ clock' = [clock EXCEPT ![Owner[d][writes[v].key]] = Max({@, v})]
  /\ UNCHANGED <<requests, writes, checkpoint, session, calls>>

AdvanceClock(s, v) ==
  /\ Collects
  /\ v > clock[s]
  /\ clock' = [clock EXCEPT ![s] = v]
  /\ UNCHANGED <<requests, writes, applied, checkpoint, session, calls>>

IsEverywhere(v) == \A d \in Site : v \in applied[d]

\* The clocks rule out a future write below the checkpoint.
Collect(v) ==
  /\ Collects
  /\ v > checkpoint
  /\ \A s \in Shard : clock[s] >= v
  /\ \A u \in Version : u <= v => IsEverywhere(u)
  /\ checkpoint' = v
  /\ UNCHANGED <<requests, writes, applied, clock, session, calls>>

-----------------------------------------------------------------------------
\* Faults.  An abandoned put may still happen, outside the session.

GiveUp(c) ==
  /\ ClientsFail /\ session[c].putting
  /\ session' = [session EXCEPT ![c].putting = FALSE]
  /\ UNCHANGED <<requests, writes, applied, clock, checkpoint, calls>>

Crash(c) ==
  /\ ClientsFail
  /\ session' = [session EXCEPT ![c] = NewSession(c)]
  /\ UNCHANGED <<requests, writes, applied, clock, checkpoint, calls>>

Next ==
  \/ \E c \in Client, k \in Key : SendPut(c, k)
  \/ \E c \in Client, v \in Version, h \in Known : FinishPut(c, v, h)
  \/ \E c \in Client, keys \in SUBSET Key \ {{}}, h \in Known :
       \E versions \in Results(session[c].site, keys) :
         Read(c, keys, versions, h)
  \/ \E c \in Client, d \in Site : Move(c, d)
  \/ \E r \in requests : Put(r)
  \/ \E d \in Site, v \in Version : Apply(d, v)
  \/ \E s \in Shard, v \in Version : AdvanceClock(s, v)
  \/ \E v \in Version : Collect(v)
  \/ \E c \in Client : GiveUp(c) \/ Crash(c)

Fairness ==
  /\ \A d \in Site : WF_vars(\E v \in Version : Apply(d, v))
  /\ \A s \in Shard : WF_vars(\E v \in Version : AdvanceClock(s, v))
  /\ WF_vars(\E v \in Version : Collect(v))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

-----------------------------------------------------------------------------
\* A write is visible only with everything that its author had seen.
CausalVisibleInv ==
  \A d \in Site : \A v \in applied[d] : writes[v].seen \subseteq applied[d]

\* A session's data centre has all that the session has seen, and a write
\* wins over all that its author had seen: the four session guarantees.
SessionGuaranteesInv ==
  /\ \A c \in Client : session[c].seen \subseteq applied[session[c].site]
  /\ \A v \in Version : \A u \in writes[v].seen : u < v

\* Data centres that have applied the same writes return the same values.
ConvergenceInv ==
  \A d, e \in Site :
    applied[d] = applied[e] => \A k \in Key : Latest(d, k) = Latest(e, k)

\* Every write up to the checkpoint is in every data centre.
CheckpointInv ==
  \A d \in Site : \A v \in Version : v <= checkpoint => v \in applied[d]

\* If puts stop, every put becomes visible everywhere, and is collected.
EveryPutVisibleProp ==
  <>[](/\ \A d \in Site : applied[d] = Version
       /\ Collects => checkpoint = Max(Version))

Store == INSTANCE CausalStore WITH after <- [v \in Version |-> writes[v].seen],
                                   visible <- applied
RefinesCausalStore == Store!Spec

=============================================================================
