---------------------------- MODULE MCLostDisk -----------------------------
(***************************************************************************)
(* Bounds, and the faulty definitions that the MCLostDiskBroken*.cfg       *)
(* substitute.                                                             *)
(***************************************************************************)
EXTENDS LostDisk

\* The replicas that are new, and may lose a disk: one backup, or the primary.
Fragile == {CHOOSE n \in Replica : n # Founder}
OnlyFounder == {Founder}

IsInScope ==
    \A n \in Replica \ Fragile : n \in ready /\ disk[n] = 1

\* A new cluster in which only the fragile replicas have not registered yet.
InitFragile == InitWith(Replica \ Fragile)

\* An empty disk means a new cluster.
Always(n) == TRUE

\* The coordinator does not compare the IDs of disks.
HasRegistered(n) == first[n] # 0

\* A deposed primary answers too.
IsRequestedOfAnybody(n, d, e) == \E f \in Epoch : <<n, d, f>> \in requests

\* A replica takes the answer for one of its earlier disks.
IsForAnyDisk(n, answer) == answer[1] = n

============================================================================
