--------------------------- MODULE PrimaryBackup ---------------------------
(***************************************************************************)
(* A primary appends to a log and ships it to its backups. A coordinator   *)
(* fails over when it suspects the primary, rightly or not. Whether that   *)
(* can lose acknowledged writes depends on the mode: the primary waits for *)
(* the whole in-sync set, for a majority of it, or for no backup. Alsberg  *)
(* and Day, ICSE 1976; Oki and Liskov, PODC 1988. As in Kafka, logs are    *)
(* truncated by epoch (KIP-101, KIP-279), and the coordinator commits the  *)
(* primary's changes to the in-sync set (KIP-497).                         *)
(*                                                                         *)
(* There are no messages. A primary only appends, so every message to a    *)
(* backup carries a prefix of its log, and a backup may take any prefix at *)
(* any time. All state is durable, so a crash is only a pause.             *)
(*                                                                         *)
(* Not modelled: the contents of writes; reads, which are entries too;     *)
(* snapshots, which stand for prefixes; and why a set is proposed.         *)
(* LostDisk.tla adds the loss of a disk, and CheckQuorum.tla the failure   *)
(* detection under a partial partition.                                    *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Replica,
    Standby,   \* the replicas that are not in the first in-sync set
    Founder,   \* the first primary
    Write,
    Mode,      \* when a primary acknowledges: see Copies and Lag
    MaxLag,    \* asynchronous: the limit of unsafe acknowledged entries
    MinInSync, \* the size of the smallest set that may be proposed
    MaxEpoch,  \* a bound: the number of failovers, plus one
    None

ASSUME
    /\ Founder \in Replica \ Standby
    /\ Mode \in {"synchronous", "semi-synchronous", "asynchronous"}
    /\ MaxLag \in Nat /\ {MinInSync, MaxEpoch} \subseteq Nat \ {0}
    /\ None \notin Replica \cup Write

VARIABLES
    primary,  \* primary[e]: the replica promoted in epoch e, or None
    epoch,    \* epoch[n]: the latest epoch that replica n knows
    log,      \* log[n]: the log of n
    written,  \* written[e]: the log of the primary of epoch e
    held,     \* held[e][n]: the length of written[e] that n has confirmed
    acked,    \* acked[e]: the length of written[e] that is acknowledged
    inSync,   \* inSync[e]: the coordinator's latest in-sync set in epoch e
    proposed  \* proposed[e]: the primary's undecided proposal, or {}

sets == <<inSync, proposed>>
vars == <<primary, epoch, log, written, held, acked, sets>>

Epoch == 1..MaxEpoch
Last == Len(primary)

\* The write quorum of a set. Only the last Lag entries may be acknowledged
\* before a write quorum has them.
Copies(set) ==
    IF Mode = "synchronous" THEN Cardinality(set)
    ELSE Cardinality(set) \div 2 + 1
Lag == IF Mode = "asynchronous" THEN MaxLag ELSE 0

\* The failover quorum, which intersects every write quorum.
Asked(set) == Cardinality(set) + 1 - Copies(set)

\* Each primary begins with a no-op, so a log's last epoch shows which primary
\* it followed last.
Entry == [epoch : Epoch, write : Write \cup {None}]
Start(e) == [epoch |-> e, write |-> None]

TypeOK ==
    /\ primary \in Seq(Replica \cup {None}) /\ Last \in Epoch
    /\ epoch \in [Replica -> 1..Last]
    /\ log \in [Replica -> Seq(Entry)]
    /\ written \in [Epoch -> Seq(Entry)]
    /\ held \in [Epoch -> [Replica -> Nat]]
    /\ acked \in [Epoch -> Nat]
    /\ \A e \in Epoch : inSync[e] \cup proposed[e] \subseteq Replica

Init ==
    /\ primary = <<Founder>>
    /\ epoch = [n \in Replica |-> 1]
    /\ log = [n \in Replica |-> <<Start(1)>>]
    /\ written = [e \in Epoch |-> IF e = 1 THEN <<Start(1)>> ELSE <<>>]
    /\ held = [e \in Epoch |-> [n \in Replica |-> IF e = 1 THEN 1 ELSE 0]]
    /\ acked = [e \in Epoch |-> 0]
    /\ inSync = [e \in Epoch |-> Replica \ Standby]
    /\ proposed = [e \in Epoch |-> {}]

IsPrefix(s, t) == Len(s) <= Len(t) /\ SubSeq(t, 1, Len(s)) = s
LastEpoch(n) == log[n][Len(log[n])].epoch
HasStarted(e) == written[e] # <<>>

\* As far as n knows: it may have been deposed.
IsPrimary(n) == primary[epoch[n]] = n /\ HasStarted(epoch[n])

\* A write quorum of the set has this many entries of epoch e's log.
IsSafe(e, set, length) ==
    Cardinality({m \in set : held[e][m] >= length}) >= Copies(set)

----------------------------------------------------------------------------
(***************************************************************************)
(* The coordinator.                                                        *)
(***************************************************************************)

\* The failure detector times out. The primary may be alive.
Suspect ==
    /\ primary[Last] # None
    /\ Last < MaxEpoch
    /\ primary' = Append(primary, None)
    /\ UNCHANGED <<epoch, log, written, held, acked, sets>>

\* Logs are ordered by their last epoch, and then by their length.
IsBehind(n, other) ==
    \/ LastEpoch(n) < LastEpoch(other)
    \/ LastEpoch(n) = LastEpoch(other) /\ Len(log[n]) < Len(log[other])

Candidate == inSync[Last]

\* Fenced replicas ignore older primaries, so their logs have not changed since
\* they answered the coordinator.
Promote(n) ==
    /\ primary[Last] = None
    /\ \E some \in SUBSET {m \in Candidate : epoch[m] = Last} :
        /\ Cardinality(some) = Asked(inSync[Last])
        /\ n \in some
        /\ \A m \in some : ~IsBehind(n, m)
    /\ primary' = [primary EXCEPT ![Last] = n]
    /\ UNCHANGED <<epoch, log, written, held, acked, sets>>

\* Only the current primary's proposal is committed. Later epochs inherit it.
Commit ==
    /\ proposed[Last] # {}
    /\ inSync' =
        [e \in Epoch |-> IF e < Last THEN inSync[e] ELSE proposed[Last]]
    /\ proposed' = [proposed EXCEPT ![Last] = {}]
    /\ UNCHANGED <<primary, epoch, log, written, held, acked>>

\* The operator has changed the assignment for which the set was proposed.
Reject ==
    /\ proposed[Last] # {}
    /\ proposed' = [proposed EXCEPT ![Last] = {}]
    /\ UNCHANGED <<primary, epoch, log, written, held, acked, inSync>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The replicas.                                                           *)
(***************************************************************************)

\* A replica learns of a new epoch. If it was the primary, it steps down.
Fence(n, e) ==
    /\ epoch[n] < e
    /\ e <= Last
    /\ epoch' = [epoch EXCEPT ![n] = e]
    /\ UNCHANGED <<primary, log, written, held, acked, sets>>

\* The primary's own copy counts.
Extend(n, entry) ==
    LET longer == Append(log[n], entry) IN
    /\ log' = [log EXCEPT ![n] = longer]
    /\ written' = [written EXCEPT ![epoch[n]] = longer]
    /\ held' = [held EXCEPT ![epoch[n]][n] = Len(longer)]
    /\ UNCHANGED <<primary, epoch, acked, sets>>

\* A replica learns that it was promoted.
Begin(n) ==
    /\ primary[epoch[n]] = n
    /\ ~HasStarted(epoch[n])
    /\ Extend(n, Start(epoch[n]))

AcceptWrite(n, w) ==
    /\ IsPrimary(n)
    /\ \A i \in 1..Len(log[n]) : log[n][i].write # w
    /\ Extend(n, [epoch |-> epoch[n], write |-> w])

\* A backup takes a prefix of the primary's log that ends in this epoch, and
\* truncates whatever diverges.
Replicate(n, length) ==
    LET e == epoch[n] IN
    /\ length \in 1..Len(written[e])
    /\ written[e][length].epoch = e
    /\ held[e][n] < length
    /\ log' = [log EXCEPT ![n] = SubSeq(written[e], 1, length)]
    /\ held' = [held EXCEPT ![e][n] = length]
    /\ UNCHANGED <<primary, epoch, written, acked, sets>>

\* While a proposal is undecided, a failover may use either set.
Awaited(e) == {inSync[e], proposed[e]} \ {{}}

\* Acknowledges an entry, and with it all earlier ones.
Acknowledge(n, length) ==
    LET e == epoch[n] IN
    /\ IsPrimary(n)
    /\ length \in (acked[e] + 1)..Len(written[e])
    /\ written[e][length].write # None
    /\ length <= Lag \/ \A set \in Awaited(e) : IsSafe(e, set, length - Lag)
    /\ acked' = [acked EXCEPT ![e] = length]
    /\ UNCHANGED <<primary, epoch, log, written, held, sets>>

\* The set has this primary's no-op, and everything that had to be safe.
HasCaughtUp(e, set) ==
    IsSafe(e, set, IF acked[e] > Lag THEN acked[e] - Lag ELSE 1)

Proposable == {set \in SUBSET Replica : Cardinality(set) >= MinInSync}

\* Shrinks the in-sync set, expands it, or replaces members.
Propose(n, set) ==
    LET e == epoch[n] IN
    /\ IsPrimary(n)
    /\ proposed[e] = {} /\ set # inSync[e]
    /\ HasCaughtUp(e, set)
    /\ proposed' = [proposed EXCEPT ![e] = set]
    /\ UNCHANGED <<primary, epoch, log, written, held, acked, inSync>>

----------------------------------------------------------------------------
ReplicaStep(n) ==
    \/ Begin(n)
    \/ \E w \in Write : AcceptWrite(n, w)
    \/ \E e \in Epoch : Fence(n, e)
    \/ \E length \in 1..Len(written[epoch[n]]) : Replicate(n, length)
    \/ \E length \in 1..Len(log[n]) : Acknowledge(n, length)
    \/ \E set \in Proposable : Propose(n, set)

Next ==
    \/ Suspect \/ Commit \/ Reject
    \/ \E n \in Replica : Promote(n) \/ ReplicaStep(n)

Spec == Init /\ [][Next]_vars

\* Nothing is assumed of replicas outside the in-sync set.
Fairness ==
    /\ WF_vars(Commit)
    /\ \A n \in Replica :
        /\ WF_vars(n \in inSync[Last] /\ Fence(n, Last))
        /\ WF_vars(Promote(n))
        /\ WF_vars(Begin(n))
        /\ WF_vars(n \in inSync[Last] /\ Replicate(n, Len(written[epoch[n]])))

FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
Acknowledged(e) == SubSeq(written[e], 1, acked[e])

NoAckedLoss ==
    \A e, f \in Epoch : e < f /\ HasStarted(f) =>
        IsPrefix(Acknowledged(e), written[f])

\* Every later primary has all acknowledged writes, unless replication is
\* asynchronous.
NoAckedLossInv == Mode # "asynchronous" => NoAckedLoss

\* A failover loses no more than the replication lag.
LossLeLagInv ==
    \A e, f \in Epoch : e < f /\ HasStarted(f) /\ acked[e] > Lag =>
        IsPrefix(SubSeq(written[e], 1, acked[e] - Lag), written[f])

\* No split brain: two primaries never acknowledge different histories, unless
\* replication is asynchronous.
NoDivergentPrimaryInv ==
    Mode # "asynchronous" => \A e, f \in Epoch :
        \/ IsPrefix(Acknowledged(e), Acknowledged(f))
        \/ IsPrefix(Acknowledged(f), Acknowledged(e))

\* A replica's log is a prefix of the log of the last primary that it followed.
PrefixAfterRejoinInv ==
    \A n \in Replica : IsPrefix(log[n], written[LastEpoch(n)])

OnePrimaryPerEpochProp ==
    [][\A e \in 1..Last : primary[e] # None => primary'[e] = primary[e]]_vars

Longest ==
    CHOOSE e \in Epoch : \A f \in Epoch : acked[f] <= acked[e]

DurableLog == INSTANCE DurableLog WITH log <- Acknowledged(Longest)

RefinesDurableLog == DurableLog!Spec

\* A failover ends with a new primary, unless another failover begins ...
FailoverCompletesProp ==
    \A e \in Epoch : Last = e ~> HasStarted(e) \/ Last > e

\* ... and then every member of the in-sync set catches up.
RedundancyRestoredProp ==
    \A e \in Epoch, n \in Replica :
        Last = e ~> log[n] = written[e] \/ n \notin inSync[e] \/ Last > e

============================================================================
