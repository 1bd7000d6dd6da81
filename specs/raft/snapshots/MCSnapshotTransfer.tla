------------------------- MODULE MCSnapshotTransfer -------------------------
(***************************************************************************)
(* Bounds for SnapshotTransfer, and a planted bug.                         *)
(***************************************************************************)
EXTENDS SnapshotTransfer

\* Two snapshots of three units each, which differ everywhere.
SmallChunk ==
  {[index |-> i, offset |-> o, data |-> <<10 * i + o>>] :
     i \in 1 .. 2, o \in 0 .. 2}

AnyChunk == [index : Nat, offset : Nat, data : Seq(Nat)]

\* A new snapshot continues where the old one has stopped.
HeldOfAny(s, index) == held[s].data
=============================================================================
