------------------------- MODULE ConfigDistribution -------------------------
(***************************************************************************)
(* A control plane publishes versions of a configuration, and uploads      *)
(* whole snapshots to object stores, which the proxies poll.  With Push,   *)
(* it also sends each change to the proxies as a delta.  After the Amazon  *)
(* Builders' Library: "Reliability, constant work, and a good cup of       *)
(* coffee", and "Static stability using Availability Zones".               *)
(*                                                                         *)
(* Messages stay in their sets, so they can be lost, duplicated and        *)
(* reordered.  A poll may arrive at any later time, so polls are left      *)
(* out: a store may answer at any time.  Schedule.tla has their timing.    *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Control, Store, Proxy,
    Key, Value,   \* the value "" is blank
    Limit,        \* the entries that a proxy has room for
    Size,         \* the bytes of a snapshot
    Push,         \* whether deltas are pushed
    MaxVersion, MaxCrash, MaxCorruption,    \* bounds
    None

ASSUME Push \in BOOLEAN /\ Store # {}

VARIABLES
    published,    \* the configuration of each version; durable
    uploads,      \* the snapshots sent, each to all stores
    deltas,       \* the versions whose delta was sent to all proxies
    stored,       \* the snapshot in each store, or None; durable
    responses,    \* the snapshots sent to proxies
    seen,         \* the latest version that each proxy has received
    applied,      \* the version that it serves
    lkg,          \* its last known good version; durable
    up,           \* the nodes that run
    crashes,      \* the number of crashes so far
    corruptions   \* the number of corrupted files so far

controlVars == <<published, uploads, deltas>>
proxyVars == <<seen, applied, lkg>>
faultVars == <<up, crashes, corruptions>>
vars == <<controlVars, stored, responses, proxyVars, faultVars>>

Node == {Control} \cup Store \cup Proxy
Config == [Key -> Value \cup {None}]
Empty == [k \in Key |-> None]
Entries(c) == Cardinality({k \in Key : c[k] # None})

\* The control plane does not know this rule.
Usable(c) == Entries(c) <= Limit /\ \A k \in Key : c[k] # ""

Latest == Len(published)
ConfigAt(v) == IF v = 0 THEN Empty ELSE published[v]
Version(v) == [version |-> v, config |-> ConfigAt(v)]
Nothing == Version(0)

Versioned == [version : 0..Latest, config : Config]
Snapshot ==
    [version : 1..Latest, config : Config, size : Nat, intact : BOOLEAN]

TypeOK ==
    /\ published \in Seq(Config)
    /\ \A s \in uploads : s \in Snapshot
    /\ deltas \subseteq 1..Latest
    /\ \A s \in Store : stored[s] = None \/ stored[s] \in Snapshot
    /\ \A m \in responses : m.dest \in Proxy /\ m.snapshot \in Snapshot
    /\ \A p \in Proxy : {seen[p], applied[p], lkg[p]} \subseteq Versioned
    /\ up \subseteq Node
    /\ crashes \in 0..MaxCrash /\ corruptions \in 0..MaxCorruption

Init ==
    /\ published = <<>> /\ uploads = {} /\ deltas = {}
    /\ stored = [s \in Store |-> None]
    /\ responses = {}
    /\ seen = [p \in Proxy |-> Nothing]
    /\ applied = seen /\ lkg = seen
    /\ up = Node /\ crashes = 0 /\ corruptions = 0

(***************************************************************************)
(* The control plane                                                       *)
(***************************************************************************)
Publish(c) ==
    /\ Control \in up /\ Latest < MaxVersion
    /\ published' = Append(published, c)
    /\ deltas' = IF Push THEN deltas \cup {Latest + 1} ELSE deltas
    /\ UNCHANGED <<uploads, stored, responses, proxyVars, faultVars>>

\* Every snapshot is padded to the same size.
SizeOf(c) == Size
SnapshotOf(v) == [version |-> v, config |-> published[v],
                  size |-> SizeOf(published[v]), intact |-> TRUE]

WriteSnapshot ==
    /\ Control \in up /\ Latest > 0
    /\ uploads' = uploads \cup {SnapshotOf(Latest)}
    /\ UNCHANGED <<published, deltas, stored, responses, proxyVars, faultVars>>

(***************************************************************************)
(* The stores.  Each may lag behind the others.                            *)
(***************************************************************************)
Put(s, snapshot) ==
    /\ s \in up
    /\ stored[s] # None => snapshot.version >= stored[s].version
    /\ stored' = [stored EXCEPT ![s] = snapshot]
    /\ UNCHANGED <<controlVars, responses, proxyVars, faultVars>>

Serve(s, p) ==
    /\ s \in up /\ stored[s] # None
    /\ responses' = responses \cup {[dest |-> p, snapshot |-> stored[s]]}
    /\ UNCHANGED <<controlVars, stored, proxyVars, faultVars>>

(***************************************************************************)
(* The proxies                                                             *)
(***************************************************************************)
Accepts(c) == Usable(c)

\* Apply the version, or reject it and keep the last known good one.
Adopt(p, v, c) ==
    LET new == [version |-> v, config |-> c]
    IN /\ seen' = [seen EXCEPT ![p] = new]
       /\ IF Accepts(c) THEN /\ applied' = [applied EXCEPT ![p] = new]
                             /\ lkg' = [lkg EXCEPT ![p] = new]
                        ELSE UNCHANGED <<applied, lkg>>

ChecksumMatches(snapshot) == snapshot.intact
IsNewer(p, v) == v > seen[p].version

ReceiveSnapshot(p, m) ==
    /\ p \in up /\ m.dest = p
    /\ ChecksumMatches(m.snapshot)
    /\ IsNewer(p, m.snapshot.version)
    /\ Adopt(p, m.snapshot.version, m.snapshot.config)
    /\ UNCHANGED <<controlVars, stored, responses, faultVars>>

\* The delta of version v has the keys that differ from the version before.
Patched(c, v) ==
    [k \in Key |-> IF ConfigAt(v)[k] = ConfigAt(v - 1)[k] THEN c[k]
                   ELSE ConfigAt(v)[k]]

\* The sequence check.
IsNext(p, v) == v = seen[p].version + 1

ReceiveDelta(p, v) ==
    /\ p \in up
    /\ IsNext(p, v)
    /\ Adopt(p, v, Patched(seen[p].config, v))
    /\ UNCHANGED <<controlVars, stored, responses, faultVars>>

(***************************************************************************)
(* Faults.  A mass restart is a crash and a restart of every proxy.        *)
(***************************************************************************)
Set(f, n, value) == IF n \in Proxy THEN [f EXCEPT ![n] = value] ELSE f

Crash(n) ==
    /\ n \in up /\ crashes < MaxCrash
    /\ up' = up \ {n} /\ crashes' = crashes + 1
    /\ seen' = Set(seen, n, Nothing) /\ applied' = Set(applied, n, Nothing)
    /\ UNCHANGED <<controlVars, stored, responses, lkg, corruptions>>

Recovered(n) == IF n \in Proxy THEN lkg[n] ELSE Nothing

Restart(n) ==
    /\ n \notin up
    /\ up' = up \cup {n}
    /\ seen' = Set(seen, n, Recovered(n))
    /\ applied' = Set(applied, n, Recovered(n))
    /\ UNCHANGED <<controlVars, stored, responses, lkg, crashes, corruptions>>

\* The file loses its content.
Corrupt(s) ==
    /\ s \in up /\ stored[s] # None /\ corruptions < MaxCorruption
    /\ stored[s].intact
    /\ stored' = [stored EXCEPT ![s] = [version |-> @.version, size |-> 0,
                                        config |-> Empty, intact |-> FALSE]]
    /\ corruptions' = corruptions + 1
    /\ UNCHANGED <<controlVars, responses, proxyVars, up, crashes>>

\* Configurations narrow these two.
Proposal == Config
Crashable == Node

Next ==
    \/ \E c \in Proposal : Publish(c)
    \/ WriteSnapshot
    \/ \E s \in Store, snapshot \in uploads : Put(s, snapshot)
    \/ \E s \in Store, p \in Proxy : Serve(s, p)
    \/ \E p \in Proxy, m \in responses : ReceiveSnapshot(p, m)
    \/ \E p \in Proxy, v \in deltas : ReceiveDelta(p, v)
    \/ \E n \in Crashable : Crash(n) \/ Restart(n)
    \/ \E s \in Store : Corrupt(s)

Spec == Init /\ [][Next]_vars

Behind(p) == seen[p].version < Latest

\* Uploads and polls repeat.  A delta is sent once, so it gets no fairness.
Fairness ==
    /\ WF_vars(WriteSnapshot)
    /\ \A n \in Node : WF_vars(Restart(n))
    /\ \A s \in Store : WF_vars(\E snapshot \in uploads : Put(s, snapshot))
    /\ \A p \in Proxy :
          /\ WF_vars(Behind(p) /\ \E s \in Store : Serve(s, p))
          /\ WF_vars(\E m \in responses : ReceiveSnapshot(p, m))

FairSpec == Spec /\ Fairness

(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
\* A proxy holds only configurations that were published, each one whole.
NoTornSnapshotInv ==
    \A p \in Proxy : \A x \in {seen[p], applied[p]} : x = Version(x.version)

\* A bad configuration is neither served nor kept for a restart.
BadConfigNeverAppliedInv ==
    \A p \in Proxy : Usable(applied[p].config) /\ Usable(lkg[p].config)

\* A running proxy serves its last known good version, whatever is down.
StaticStabilityInv == \A p \in Proxy \cap up : applied[p] = lkg[p]

\* No proxy goes back to an earlier version, even after a restart.
VersionMonotoneProp ==
    [][\A p \in Proxy : lkg'[p].version >= lkg[p].version]_vars

\* A change causes no message, and all snapshots have the same size.
ConstantWorkProp ==
    [][/\ published' # published => UNCHANGED <<uploads, deltas>>
       /\ \A snapshot \in uploads' : snapshot.size = Size]_vars

\* Every proxy ends up with the latest version, and serves it unless it is bad.
ConvergesProp ==
    <>[](\A p \in Proxy :
            /\ ~Behind(p)
            /\ Usable(ConfigAt(Latest)) => applied[p] = Version(Latest))

AtomicConfig == INSTANCE AtomicConfig WITH serving <- lkg
RefinesAtomicConfig == AtomicConfig!Spec

=============================================================================
