-------------------------- MODULE MCChangeHistory ---------------------------
(***************************************************************************)
(* RaftReconfig, with the membership that the clients expect after their   *)
(* changes. The configurations have one term, because a later leader may   *)
(* discard a change that is not committed.                                 *)
(***************************************************************************)
EXTENDS MCRaftReconfig

VARIABLE expected   \* of each server: "voter", "learner" or "none"

\* The leader s accepts a change, after which its client expects `after`.
Change(s, after) ==
  \/ \E p \in Addable :
       \/ AddLearner(s, p) /\ after = [expected EXCEPT ![p] = "learner"]
       \/ PromoteLearner(s, p) /\ after = [expected EXCEPT ![p] = "voter"]
  \/ \E p \in Removable :
       RemoveServer(s, p) /\ after = [expected EXCEPT ![p] = "none"]
  \/ \E voters \in Target :
       /\ EnterJoint(s, voters)
       /\ after = [p \in Server |->
            IF p \in voters THEN "voter"
            ELSE IF expected[p] = "voter" THEN "none" ELSE expected[p]]

Membership == [Server -> {"voter", "learner", "none"}]

RecordedNext ==
  \/ \E s \in Up, after \in Membership : Change(s, after) /\ expected' = after
  \/ /\ Next /\ UNCHANGED expected
     /\ ~\E s \in Up, after \in Membership : Change(s, after)

MembershipOf(c) ==
  [p \in Server |-> IF p \in c.voters THEN "voter"
                    ELSE IF p \in c.learners THEN "learner" ELSE "none"]

RecordedSpec ==
  /\ Init /\ expected = MembershipOf(Bootstrap)
  /\ [][RecordedNext]_<<vars, expected>>

\* Once all entries are committed, so is the membership that clients expect.
ChangesTakeEffectInv ==
  (\A s \in Server : IsPrefix(log[s], CommittedLog)) =>
    MembershipOf(Latest(CommittedLog)) = expected

-----------------------------------------------------------------------------
\* A removal is logged, and its configuration still has the server.
RemoveNobody(s, p) ==
  /\ MayChange(s)
  /\ p \in Members(configuration[s])
  /\ Configure(s, configuration[s])

=============================================================================
