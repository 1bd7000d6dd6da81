---------------------------- MODULE MCReadClocks ----------------------------
(***************************************************************************)
(* For the models in MCReadClocks*.cfg: the comparison with the code, and  *)
(* the bugs that replace a definition.                                     *)
(***************************************************************************)
EXTENDS ReadClocks

\* In generated histories clocks drift without a limit, so there is no common
\* Tick.  A timer keeps the duration with which it was set, until it runs out.
PromiseEnds(r) ==
    /\ promise' = [promise EXCEPT ![r] = 0]
    /\ UNCHANGED <<voted, leasing, following, replies, ended>>

\* A vote that no promise forbids: one in a leadership transfer, or one that is
\* sent after the replica has accepted the winner.
Join(r, t) ==
    /\ voted' = [voted EXCEPT ![r] = t]
    /\ UNCHANGED <<promise, leasing, following, replies, ended>>

\* A read that has waited for a read index of its own: see ReadIndex.tla.
ReadByIndex(r) == Reply

ReplayNext ==
    \/ Step
    \/ \E r \in Replica :
        PromiseEnds(r) \/ ReadByIndex(r) \/ \E t \in Term : Join(r, t)

ReplaySpec == Init /\ [][ReplayNext]_vars

----------------------------------------------------------------------------
\* The leader begins to count when the answers have come.
TickFromAnswer ==
    \E slow \in SUBSET {r \in Replica : lease[r].left = Lease} :
        lease' = Run(lease, slow, NoLease) /\ UNCHANGED leaseLag

\* A follower confirms the leader, and may vote in the next moment.
ConfirmOnly(q, r) ==
    /\ q # r
    /\ voted[q] <= lease[r].term
    /\ promised' = [promised EXCEPT ![r] = @ \cup {q}]
    /\ UNCHANGED <<voted, promise, lease, leaseLag, following, replies, ended>>

\* The leader's revision is good for some reads, however long they take.
TickWithoutBound == UNCHANGED following

============================================================================
