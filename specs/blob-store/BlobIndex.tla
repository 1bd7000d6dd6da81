------------------------------ MODULE BlobIndex -----------------------------
(***************************************************************************)
(* The index above the extents, and garbage collection. Each action is one *)
(* command of the manager, which is assumed to be linearizable; Raft's own *)
(* refinement justifies that. ExtentStream shows that an extent keeps its  *)
(* acknowledged blocks for as long as it exists.                           *)
(*                                                                         *)
(* A blob is the set of extents that hold its blocks. An upload is         *)
(* invisible until its commit, and may be arbitrarily slow. So Commit may  *)
(* name any extents that ever existed, and Collect may come from a scan of *)
(* any age. That is the race, and both actions must check again.           *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Key, MaxExtent

VARIABLES
    status,   \* status[e]: the stage of extent e
    blob      \* blob[k]: the extents that the blob with key k refers to

vars == <<status, blob>>

Extent == DOMAIN status

TypeOK ==
  /\ status \in Seq({"open", "closing", "sealed", "collected"})
  /\ \A k \in Key : blob[k] \subseteq Extent

Init == status = <<>> /\ blob = [k \in Key |-> {}]

Becomes(e, stage) == status' = [status EXCEPT ![e] = stage] /\ UNCHANGED blob

-----------------------------------------------------------------------------
\* The stream manager.

Allocate ==
  /\ Len(status) < MaxExtent
  /\ status' = Append(status, "open")
  /\ UNCHANGED blob

\* The writer has left the extent, or one of its replicas is dead.
Close(e) == status[e] = "open" /\ Becomes(e, "closing")

Seal(e) == status[e] = "closing" /\ Becomes(e, "sealed")

IsUnreferenced(e) == \A k \in Key : e \notin blob[k]

Collect(e) ==
  /\ status[e] = "sealed"
  /\ IsUnreferenced(e)
  /\ Becomes(e, "collected")

-----------------------------------------------------------------------------
\* The index.

Exists(e) == status[e] # "collected"

Commit(k, extents) ==
  /\ \A e \in extents : Exists(e)
  /\ blob' = [blob EXCEPT ![k] = extents]
  /\ UNCHANGED status

Remove(k) ==
  /\ blob' = [blob EXCEPT ![k] = {}]
  /\ UNCHANGED status

Next ==
  \/ Allocate
  \/ \E e \in Extent : Close(e) \/ Seal(e) \/ Collect(e)
  \/ \E k \in Key :
       Remove(k) \/ \E extents \in SUBSET Extent : Commit(k, extents)

Spec == Init /\ [][Next]_vars

FairSpec ==
  /\ Spec
  /\ \A e \in 1..MaxExtent : WF_vars(e \in Extent /\ (Seal(e) \/ Collect(e)))

-----------------------------------------------------------------------------
Is(e, stages) == e \in Extent /\ status[e] \in stages

\* The index refers only to extents that exist.
NoDanglingReferenceInv ==
  \A k \in Key : \A e \in blob[k] : ~Is(e, {"collected"})

\* A closed extent that stays unreferenced is collected.
GarbageCollectedProp ==
  \A e \in 1..MaxExtent :
    []<>(~Is(e, {"closing", "sealed"}) \/ \E k \in Key : e \in blob[k])

\* A get returns the blob if all its extents exist, and otherwise no value.
Readable(k) == IF \E e \in blob[k] : Is(e, {"collected"}) THEN {0} ELSE blob[k]

Map == INSTANCE BlobMap WITH value <- [k \in Key |-> Readable(k)],
                             Value <- SUBSET (1..MaxExtent), Absent <- {}
RefinesBlobMap == Map!Spec

=============================================================================
