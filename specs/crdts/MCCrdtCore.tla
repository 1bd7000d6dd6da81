------------------------------ MODULE MCCrdtCore ------------------------------
(***************************************************************************)
(* For the models in MCCrdtCore*.cfg: their bounds, and the bugs that the  *)
(* MCCrdtCoreBroken*.cfg put in place of a definition.                     *)
(***************************************************************************)
EXTENDS CrdtHistory, TLC

CONSTANTS a, b, c,
          NetMax        \* how many different messages are sent

FewMessages(m) == m \in net \/ Cardinality(net) < NetMax

\* Whole states go only where deltas do not suffice.
OnlyIfNeeded(r) == (\E p \in Peer(r) : ~CanDelta(r, p)) = TRUE

Symmetry == Permutations(Replica) \cup Permutations(Elem)

Ranks == [r \in Replica |-> IF r = a THEN 1 ELSE IF r = b THEN 2 ELSE 3]
\* Types that do not look at it keep their symmetry.
Unranked == [r \in Replica |-> 0]

OneGCounter == [x |-> "GCounter"]
OnePnCounter == [x |-> "PnCounter"]
OneLwwRegister == [x |-> "LwwRegister"]
OneMvRegister == [x |-> "MvRegister"]
OneOrSet == [x |-> "OrSet"]
OneRga == [x |-> "Rga"]

----------------------------------------------------------------------------
(***************************************************************************)
(* Bugs of the types.                                                      *)
(***************************************************************************)
\* Without causal contexts, a removed element looks like an unknown one.
PartWithoutContext(store, o) == [state |-> store.state[o], seen |-> {}]

\* The merge drops items that only one side has seen.
Intersection(x, y) == x \cap y

\* Of two writes with the same time each replica keeps its own.
JoinByTimeAlone(x, y) ==
  IF x.state = None THEN y.state ELSE IF y.state = None THEN x.state
  ELSE IF x.state.time < y.state.time THEN y.state ELSE x.state

\* A write is stamped with the local clock, even if it replaces a later write.
MutateByWallClock(old, update, event) ==
  LWW!Mutate(None, update, event)

----------------------------------------------------------------------------
(***************************************************************************)
(* Bugs of the replicas.                                                   *)
(***************************************************************************)
\* A restarted replica keeps the incarnation that is on its disk.
SameIncarnation(r) == 1

\* An update that was seen here counts as seen by all.
StableIfSeenLocally(r) == seen[r]

\* Deltas are joined wherever they arrive.
MergeWithoutCausalCheck(r, m, after) == TRUE

\* Messages to b need not arrive.
CurrentOneWay(r, p) ==
  \E m \in net : m.source = p /\ r # b /\ SeenBy(m) = seen[p] /\ Merge(r, m)

=============================================================================
