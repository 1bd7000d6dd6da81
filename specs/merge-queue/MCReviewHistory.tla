-------------------------- MODULE MCReviewHistory ---------------------------
(***************************************************************************)
(* MergeQueue, with a record of what developers and reviewers have done.   *)
(* The properties compare that record with main, and do not read the       *)
(* queue's own table of approvals.                                         *)
(***************************************************************************)
EXTENDS MCMergeQueue

\* For each pull request, the patch that was submitted last, the patch that a
\* reviewer has approved, and whether its author wants it to land.
VARIABLE commands

Note(p, field, value) == commands' = [commands EXCEPT ![p][field] = value]

RecordedNext ==
    \/ \E p \in Pull :
          \/ \E patch \in Patch :
                Submit(p, patch) /\ Note(p, "submitted", patch)
          \/ Approve(p) /\ Note(p, "approved", commands[p].submitted)
          \/ (Revoke(p) \/ Close(p)) /\ Note(p, "approved", "none")
          \/ Enqueue(p) /\ Note(p, "wanted", TRUE)
          \/ Cancel(p) /\ Note(p, "wanted", FALSE)
    \/ Next /\ UNCHANGED <<serial, commands>>

RecordedSpec ==
    /\ Init
    /\ commands = [p \in Pull |->
          [submitted |-> "none", approved |-> "none", wanted |-> FALSE]]
    /\ [][RecordedNext]_<<vars, commands>>

FairRecordedSpec == RecordedSpec /\ Fairness

\* What lands is the patch that a reviewer has approved.
LandsWhatWasReviewedProp ==
    [][\A n \in DOMAIN main' \ DOMAIN main : \A c \in Range(main'[n]) :
          c.pull # 0 => c.patch = commands[c.pull].approved]_vars

\* A harmless change lands if its author enqueues it, and does nothing else.
EnqueuedLandsProp ==
    \A p \in Pull :
        commands[p].wanted /\ commands[p].submitted = "docs"
            ~> \E c \in ChangesIn(main) : c.pull = p

-----------------------------------------------------------------------------
\* A new revision inherits the approval of the one before.
SubmitKeepingApproval(p, patch) ==
    /\ Command(patch, p)
    /\ pulls' = [pulls EXCEPT ![p] =
          [revision |-> serial + 1, patch |-> patch,
           approved |-> IF IsApproved(p) THEN serial + 1 ELSE 0]]
    /\ Requeue(Without({p}))

\* The command is accepted, and the change is not queued.
EnqueueNothing(p) == Command("enqueue", p) /\ UNCHANGED <<pulls, queue, builds>>

=============================================================================
