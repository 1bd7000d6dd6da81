----------------------------- MODULE LostDisk ------------------------------
(***************************************************************************)
(* PrimaryBackup with replicas that lose their disks. A replica cannot     *)
(* tell a lost disk from its first start, so it registers each empty disk  *)
(* with the coordinator. Only its first disk is admitted. With a later one *)
(* it takes no part until it has the log of the current primary. Liskov    *)
(* and Cowling, Viewstamped Replication Revisited, 2012, section 4.3.      *)
(*                                                                         *)
(* A disk's ID is its number, so IDs are assumed to be unique. Until a     *)
(* replica takes part again, epoch and log keep the values of its lost     *)
(* disk, because the messages of that disk may still arrive.               *)
(***************************************************************************)
EXTENDS PrimaryBackup

CONSTANT MaxDisk \* a bound: the number of disks of one replica

VARIABLES
    disk,     \* disk[n]: the number of the current disk of n
    ready,    \* the replicas that take part
    first,    \* first[n]: the disk of n that the coordinator registered, or 0
    requests, \* <<n, d, e>>: the primary of epoch e is asked for the state
    answers   \* <<n, d, e, length>>: it has sent its log to disk d of n

disks == <<disk, ready, first, requests, answers>>

InitWith(registered) ==
    /\ Init
    /\ disk = [n \in Replica |-> 1]
    /\ ready = registered
    /\ first = [n \in Replica |-> IF n \in ready THEN 1 ELSE 0]
    /\ requests = {}
    /\ answers = {}

\* A new cluster, or a running one.
DiskInit == InitWith({}) \/ InitWith(Replica)

LoseDisk(n) ==
    /\ disk[n] < MaxDisk
    /\ disk' = [disk EXCEPT ![n] = @ + 1]
    /\ ready' = ready \ {n}
    /\ UNCHANGED <<vars, first, requests, answers>>

\* The request of an earlier disk may arrive late.
Register(n, d) ==
    /\ first[n] = 0
    /\ first' = [first EXCEPT ![n] = d]
    /\ UNCHANGED <<vars, disk, ready, requests, answers>>

\* The replica takes part from now on, with this epoch and this log.
Resume(n, e, entries) ==
    /\ n \notin ready
    /\ ready' = ready \cup {n}
    /\ epoch' = [epoch EXCEPT ![n] = e]
    /\ log' = [log EXCEPT ![n] = entries]
    /\ held' = [held EXCEPT ![e][n] = Len(entries)]
    /\ UNCHANGED <<primary, written, acked, sets>>
    /\ UNCHANGED <<disk, first, requests, answers>>

HasFirstDisk(n) == first[n] = disk[n]

\* No earlier disk has taken part, so there is nothing to remember.
Admit(n) == HasFirstDisk(n) /\ Resume(n, 1, <<Start(1)>>)

\* Only the coordinator knows the latest epoch.
Forward(n, d) ==
    /\ first[n] \notin {0, d}
    /\ primary[Last] # None
    /\ requests' = requests \cup {<<n, d, Last>>}
    /\ UNCHANGED <<vars, disk, ready, first, answers>>

IsRequested(n, d, e) == <<n, d, e>> \in requests

\* The primary p answers only a request for its own epoch.
SendState(p, n, d) ==
    /\ p \in ready /\ IsPrimary(p)
    /\ IsRequested(n, d, epoch[p])
    /\ answers' = answers \cup {<<n, d, epoch[p], Len(log[p])>>}
    /\ UNCHANGED <<vars, disk, ready, first, requests>>

IsFor(n, answer) == answer[1] = n /\ answer[2] = disk[n]

Restore(n) ==
    \E answer \in answers :
        /\ IsFor(n, answer)
        /\ Resume(n, answer[3], SubSeq(written[answer[3]], 1, answer[4]))

\* The steps of PrimaryBackup.
Coordinate ==
    /\ Suspect \/ Commit \/ Reject \/ \E n \in Replica : Promote(n)
    /\ UNCHANGED disks

Participate(n) == n \in ready /\ ReplicaStep(n) /\ UNCHANGED disks

DiskNext ==
    \/ Coordinate
    \/ \E n \in Replica :
        \/ Participate(n) \/ LoseDisk(n) \/ Admit(n) \/ Restore(n)
        \/ \E d \in 1..disk[n] :
            \/ Register(n, d) \/ Forward(n, d)
            \/ \E p \in Replica : SendState(p, n, d)

DiskSpec == DiskInit /\ [][DiskNext]_<<vars, disks>>

----------------------------------------------------------------------------
\* A replica never goes back on an epoch that it knew, or on entries that it
\* confirmed. The intersection of quorums depends on this.
NothingForgottenProp ==
    [][\A n \in Replica :
        /\ epoch'[n] >= epoch[n]
        /\ \A e \in Epoch : held'[e][n] >= held[e][n]]_vars

============================================================================
