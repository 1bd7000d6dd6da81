-------------------- MODULE ConsistentHashingProperties --------------------
(***************************************************************************)
(* The properties of ConsistentHashing.tla, and the fairness that they     *)
(* need.                                                                   *)
(***************************************************************************)
EXTENDS ConsistentHashing

CONSTANT Up  \* the nodes that do not stay down; only liveness needs it

----------------------------------------------------------------------------
(***************************************************************************)
(* The placement.                                                          *)
(***************************************************************************)
\* A key has as many owners as there are copies, and no node counts twice.
ReplicasDistinctInv ==
    \A i \in 1..Last :
        Cardinality(Old(i)) = Copies /\ Cardinality(New(i)) = Copies

\* A node that stays gets a key only in the place of one that leaves, and
\* loses it only to one that joins.
MinimalMovementInv ==
    \A i \in 1..Last :
        LET old == views[i].old
            new == views[i].new
        IN  /\ Cardinality((New(i) \ Old(i)) \cap old)
                <= Cardinality(Old(i) \ new)
            /\ Cardinality((Old(i) \ New(i)) \cap new)
                <= Cardinality(New(i) \ old)

----------------------------------------------------------------------------
(***************************************************************************)
(* Reads and writes.                                                       *)
(***************************************************************************)
\* A quorum of one view has reported this version, or a newer one.
Ended(version) == \E i \in 1..Last : IsQuorum(
    {t.node : t \in {u \in told : u.view = i /\ u.version >= version}}, i)

\* What n will have at least when it answers in view i.  In between it may
\* hear of a view in which the key is not its own.
Keeps(n, i) ==
    IF \A j \in (known[n] + 1)..i : Owns(n, j) THEN data[n] ELSE 0

\* A read that begins now, and goes by view i, can return this version
\* or an older one.
CanReturn(version, i) ==
    LET able == {n \in Node : known[n] <= i /\ Keeps(n, i) <= version}
    IN  IsQuorum(able, i)

NewestEnded ==
    LET all == {0} \cup {v \in {t.version : t \in told} : Ended(v)}
    IN  CHOOSE v \in all : \A other \in all : other <= v

ReadFindsAckedWriteInv ==
    NewestEnded > 0 => \A i \in 1..Last : ~CanReturn(NewestEnded - 1, i)

\* An owner in the newest view has the newest version that a quorum had.
NoKeyUnownedInv ==
    \E n \in New(Last) \cup Old(Last) : Keeps(n, Last) >= NewestEnded

NewestVersion == INSTANCE NewestVersion WITH
    ended    <- NewestEnded,
    readable <- {v \in {0} \cup {data[n] : n \in Node} :
        \E i \in 1..Last : CanReturn(v, i)}

RefinesNewestVersion == NewestVersion!Spec

----------------------------------------------------------------------------
(***************************************************************************)
(* Liveness.  Messages that are sent again arrive.  Nodes that are not in  *)
(* Up may die in the middle of a copy.                                     *)
(***************************************************************************)
Fairness ==
    /\ WF_vars(Commit)
    /\ \A n \in Up :
        /\ WF_vars(Hear(n, Last)) /\ WF_vars(Tell(n))
        /\ \A m \in Up :
            WF_vars(\E copy \in told : copy.node = m /\ TakeCopy(n, copy))

FairSpec == Spec /\ Fairness

ChangeEndsProp ==
    views[Last].old # views[Last].new ~> views[Last].old = views[Last].new

----------------------------------------------------------------------------
\* Expected to fail: clients with an old view are served by nodes that also
\* have it ...
DebugOldViewEnds ==
    \A i \in 1..(Last - 1) : ~IsQuorum({n \in Node : known[n] = i}, i)

\* ... and two nodes join one range at once.
DebugOneJoins == Cardinality(New(Last) \ Old(Last)) < 2

============================================================================
