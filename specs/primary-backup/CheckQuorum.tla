---------------------------- MODULE CheckQuorum ----------------------------
(***************************************************************************)
(* PrimaryBackup under a partial partition. A primary that reaches only    *)
(* the coordinator can acknowledge nothing, but its heartbeats keep the    *)
(* failure detector quiet. So it reports the stall itself, as with         *)
(* CheckQuorum in etcd, and the coordinator fails over if enough backups   *)
(* answer its pings. Alfatafta et al., "Toward a generic fault tolerance   *)
(* technique for partial network partitioning", OSDI 2020.                 *)
(*                                                                         *)
(* There is no clock, so a primary may report a stall at any time.         *)
(***************************************************************************)
EXTENDS PrimaryBackup

CONSTANT Isolated \* the replicas that reach only the coordinator

VARIABLES
    stalls, \* the epochs whose primary has reported a stall
    pongs,  \* <<n, e>>: n has answered a ping in epoch e
    fences  \* <<n, e>>: the coordinator has asked n for its log in epoch e

detector == <<stalls, pongs, fences>>

Reaches(n, m) == n = m \/ {n, m} \cap Isolated = {}

QuorumInit == Init /\ stalls = {} /\ pongs = {} /\ fences = {}

ReportStall(n) ==
    /\ IsPrimary(n)
    /\ stalls' = stalls \cup {epoch[n]}
    /\ UNCHANGED <<vars, pongs, fences>>

\* The coordinator pings the backups of a stalled primary.
Pong(n, e) ==
    /\ e \in stalls
    /\ pongs' = pongs \cup {<<n, e>>}
    /\ UNCHANGED <<vars, stalls, fences>>

\* A failover begins only if it can end without the primary.
Depose ==
    LET backups == inSync[Last] \ {primary[Last]} IN
    /\ Cardinality({n \in backups : <<n, Last>> \in pongs})
        >= Asked(inSync[Last])
    /\ Suspect
    /\ UNCHANGED detector

SendFence(n) ==
    /\ fences' = fences \cup {<<n, Last>>}
    /\ UNCHANGED <<vars, stalls, pongs>>

\* The stalled primary has the longest log, and would be promoted again.
WasBackup(n) == n # primary[Last - 1]

FenceBackup(n) == primary[Last] = None /\ WasBackup(n) /\ SendFence(n)

\* Whether heartbeats and answers may be late. Only liveness needs this to be
\* false.
MayTimeOut == TRUE

\* After a timeout the coordinator fails over, and fences any replica.
TimeOut == MayTimeOut /\ Suspect /\ UNCHANGED detector
FenceAny(n) == MayTimeOut /\ SendFence(n)

\* The other steps of PrimaryBackup.
Coordinate ==
    /\ \/ Commit \/ Reject
       \/ \E n \in Replica : <<n, Last>> \in fences /\ Promote(n)
    /\ UNCHANGED detector

Participate(n) ==
    /\ ReplicaStep(n)
    /\ Reaches(n, primary[epoch[n]]) \/ UNCHANGED log
    /\ UNCHANGED detector

QuorumNext ==
    \/ Coordinate \/ Depose \/ TimeOut
    \/ \E n \in Replica :
        \/ Participate(n) \/ ReportStall(n) \/ FenceBackup(n) \/ FenceAny(n)
        \/ \E e \in Epoch : Pong(n, e)

QuorumSpec == QuorumInit /\ [][QuorumNext]_<<vars, detector>>

\* Only an isolated primary must report a stall. Clients retry their writes.
QuorumFairSpec ==
    /\ QuorumSpec
    /\ WF_vars(Coordinate \/ Depose)
    /\ \A n \in Replica :
        /\ WF_vars(Participate(n))
        /\ WF_detector(n \in Isolated /\ ReportStall(n))
        /\ WF_detector(Pong(n, Last) \/ FenceBackup(n))

----------------------------------------------------------------------------
\* Every write is acknowledged, even if the first primary is isolated.
WritesCompleteProp ==
    \A w \in Write :
        <>(\E e \in Epoch : \E i \in 1..acked[e] : written[e][i].write = w)

============================================================================
