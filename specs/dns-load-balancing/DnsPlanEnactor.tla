--------------------------- MODULE DnsPlanEnactor ---------------------------
(***************************************************************************)
(* DNS load balancing as AWS describes it for DynamoDB in its summary of   *)
(* the outage of October 2025.  A planner makes numbered plans, enactors   *)
(* apply them to a zone and delete old ones, and clients cache answers.    *)
(*                                                                         *)
(* Messages stay in their sets, so a plan may be duplicated, a report may  *)
(* be stale, and an enactor may pause for any time between its check and   *)
(* its change.  Health checks may give any result.  The planner and the    *)
(* zone are durable, so their crashes are stuttering steps.  There is no   *)
(* clock: a cached answer expires at some time.                            *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
    Enactor, Client,
    Name,         \* the names of the service
    Endpoint,     \* the addresses of its servers
    Kept,         \* a plan is deleted when it is this many generations old
    MaxPlan, MaxCrash,
    None

ASSUME Kept >= 1 /\ Endpoint # {}

VARIABLES
    plan,         \* the planner's latest plan
    published,    \* the plans sent to the enactors
    picked,       \* the newest plan that each enactor knows
    reports,      \* what the zone has reported about its names
    changes,      \* the transactions that enactors have sent
    deletions,    \* the generations up to which they have asked to delete
    stored,       \* the plans in the zone
    active,       \* the generation that each name points to
    lookup,       \* each client's open query with its answers, or None
    cache,        \* each client's cached plan for each name
    crashes

planner == <<plan, published>>
requests == <<changes, deletions>>
zone == <<stored, active>>
clients == <<lookup, cache>>
vars == <<planner, picked, reports, requests, zone, clients, crashes>>

NoPlan == [generation |-> 0, addresses |-> {}]
Plans == published \cup {NoPlan}

\* What a name resolves to.  A deleted plan resolves to nothing.
Resolution(n) ==
    IF \E p \in stored : p.generation = active[n]
    THEN CHOOSE p \in stored : p.generation = active[n]
    ELSE NoPlan

TypeOK ==
    /\ plan \in Plans /\ stored \subseteq published
    /\ \A p \in published :
          p.generation \in 1..MaxPlan /\ p.addresses \subseteq Endpoint
    /\ \A e \in Enactor : picked[e] \in Plans
    /\ \A n \in Name : active[n] \in 0..plan.generation
    /\ \A c \in Client, n \in Name : cache[c][n] \in Plans

Init ==
    /\ plan = NoPlan /\ published = {}
    /\ picked = [e \in Enactor |-> NoPlan]
    /\ reports = {} /\ changes = {} /\ deletions = {}
    /\ stored = {} /\ active = [n \in Name |-> 0]
    /\ lookup = [c \in Client |-> None]
    /\ cache = [c \in Client |-> [n \in Name |-> NoPlan]]
    /\ crashes = 0

(***************************************************************************)
(* The planner and the enactors                                            *)
(***************************************************************************)
HealthResults == SUBSET Endpoint

\* Fail open: if no endpoint seems healthy, all are used.
Addresses(healthy) == IF healthy = {} THEN Endpoint ELSE healthy

MakePlan(healthy) ==
    /\ plan.generation < MaxPlan
    /\ Addresses(healthy) # plan.addresses
    /\ plan' = [generation |-> plan.generation + 1,
                addresses |-> Addresses(healthy)]
    /\ published' = published \cup {plan'}
    /\ UNCHANGED <<picked, reports, requests, zone, clients, crashes>>

Pick(e, p) ==
    /\ p.generation > picked[e].generation
    /\ picked' = [picked EXCEPT ![e] = p]
    /\ UNCHANGED <<planner, reports, requests, zone, clients, crashes>>

IsNewer(p, r) == p.generation > r.generation

CheckFresh(e, r) ==
    /\ IsNewer(picked[e], r)
    /\ changes' = changes \cup
          {[name |-> r.name, expected |-> r.generation, plan |-> picked[e]]}
    /\ UNCHANGED <<planner, picked, reports, deletions, zone, clients, crashes>>

CleanUp(e, r) ==
    /\ ~IsNewer(picked[e], r)
    /\ r.oldest <= r.generation - Kept
    /\ deletions' = deletions \cup {r.generation - Kept}
    /\ UNCHANGED <<planner, picked, reports, changes, zone, clients, crashes>>

(***************************************************************************)
(* The zone                                                                *)
(***************************************************************************)
Current(n) ==
    LET G == {p.generation : p \in stored}
    IN [name |-> n, generation |-> active[n],
        oldest |-> IF G = {} THEN 0 ELSE CHOOSE g \in G : \A h \in G : g <= h]

Report(n) ==
    /\ reports' = reports \cup {Current(n)}
    /\ UNCHANGED <<planner, picked, requests, zone, clients, crashes>>

\* The compare-and-set that closes the gap between check and change.
IsExpected(m) == active[m.name] = m.expected
HasAddresses(p) == p.addresses # {}

Apply(m) ==
    /\ IsExpected(m)
    /\ HasAddresses(m.plan)
    /\ stored' = stored \cup {m.plan}
    /\ active' = [active EXCEPT ![m.name] = m.plan.generation]
    /\ UNCHANGED <<planner, picked, reports, requests, clients, crashes>>

InUse(p) == \E n \in Name : active[n] = p.generation

DeletePlans(upTo) ==
    /\ stored' = {p \in stored : p.generation > upTo \/ InUse(p)}
    /\ UNCHANGED <<planner, picked, reports, requests, active, clients,
                   crashes>>

(***************************************************************************)
(* Clients.  Answers to an earlier query have another ID, and are ignored. *)
(***************************************************************************)
control == <<planner, picked, reports, requests, zone>>

Query(c, n) ==
    /\ lookup[c] = None
    /\ lookup' = [lookup EXCEPT ![c] = [name |-> n, answers |-> {}]]
    /\ UNCHANGED <<control, cache, crashes>>

Answer(c) ==
    /\ lookup[c] # None
    /\ lookup' = [lookup EXCEPT ![c].answers =
                     @ \cup {Resolution(lookup[c].name)}]
    /\ UNCHANGED <<control, cache, crashes>>

Answers(c) == IF lookup[c] = None THEN {} ELSE lookup[c].answers

Resolve(c, p) ==
    /\ cache' = IF p.addresses = {} THEN cache
                ELSE [cache EXCEPT ![c][lookup[c].name] = p]
    /\ lookup' = [lookup EXCEPT ![c] = None]
    /\ UNCHANGED <<control, crashes>>

TimeOut(c) ==
    /\ lookup[c] # None
    /\ lookup' = [lookup EXCEPT ![c] = None]
    /\ UNCHANGED <<control, cache, crashes>>

Expire(c, n) ==
    /\ cache[c][n] # NoPlan
    /\ cache' = [cache EXCEPT ![c][n] = NoPlan]
    /\ UNCHANGED <<control, lookup, crashes>>

CrashEnactor(e) ==
    /\ crashes < MaxCrash /\ crashes' = crashes + 1
    /\ picked' = [picked EXCEPT ![e] = NoPlan]
    /\ UNCHANGED <<planner, reports, requests, zone, clients>>

CrashClient(c) ==
    /\ crashes < MaxCrash /\ crashes' = crashes + 1
    /\ lookup' = [lookup EXCEPT ![c] = None]
    /\ cache' = [cache EXCEPT ![c] = [n \in Name |-> NoPlan]]
    /\ UNCHANGED control

Next ==
    \/ \E healthy \in HealthResults : MakePlan(healthy)
    \/ \E e \in Enactor, p \in published : Pick(e, p)
    \/ \E e \in Enactor, r \in reports : CheckFresh(e, r) \/ CleanUp(e, r)
    \/ \E n \in Name : Report(n)
    \/ \E m \in changes : Apply(m)
    \/ \E upTo \in deletions : DeletePlans(upTo)
    \/ \E c \in Client, n \in Name : Query(c, n) \/ Expire(c, n)
    \/ \E c \in Client : Answer(c) \/ TimeOut(c)
    \/ \E c \in Client : \E p \in Answers(c) : Resolve(c, p)
    \/ \E e \in Enactor : CrashEnactor(e)
    \/ \E c \in Client : CrashClient(c)

Spec == Init /\ [][Next]_vars

\* One working enactor is enough.  Only current messages need to arrive.
Fairness ==
    /\ WF_vars(\E e \in Enactor : Pick(e, plan))
    /\ \A n \in Name :
          /\ WF_vars(Report(n))
          /\ WF_vars(\E e \in Enactor :
                        Current(n) \in reports /\ CheckFresh(e, Current(n)))
          /\ WF_vars(\E m \in changes :
                        m.name = n /\ m.plan = plan /\ Apply(m))
    /\ \A c \in Client :
          /\ WF_vars(TimeOut(c))
          /\ \A n \in Name : WF_vars(Expire(c, n))

FairSpec == Spec /\ Fairness

(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
\* The plan that a name points to is never deleted.
NeverDeleteActiveInv ==
    \A n \in Name : active[n] > 0 => Resolution(n) # NoPlan

\* A name that has a plan resolves to at least one address.
RecordNonEmptyInv ==
    \A n \in Name : active[n] > 0 => Resolution(n).addresses # {}

\* An older plan never replaces a newer one.
NeverApplyOlderProp == [][\A n \in Name : active'[n] >= active[n]]_vars

\* A new answer has a plan that is in the zone, unless none was applied yet.
DeletedNeverResolvedProp ==
    [][\A c \in Client : \A p \in Answers(c)' \ Answers(c) :
          p \in stored \/ active[lookup[c].name] = 0]_vars

\* Every name catches up with the planner.
NewestEventuallyAppliedProp ==
    \A n \in Name : []<>(active[n] = plan.generation)

\* An endpoint that the planner has removed leaves every cache for good.
UnhealthyLeavesProp ==
    <>[](\A c \in Client, n \in Name :
            cache[c][n].addresses \subseteq plan.addresses)

Records == INSTANCE MonotonicRecords
               WITH record <- [n \in Name |-> Resolution(n)]
RefinesMonotonicRecords == Records!Spec

=============================================================================
