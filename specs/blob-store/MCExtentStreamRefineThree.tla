---------------------- MODULE MCExtentStreamRefineThree ---------------------
(***************************************************************************)
(* The steps of ExtentStream that the code's scope with three replicas     *)
(* has.  One replica fails at any point of an append.  It is not fenced,   *)
(* and returns after the seal.  Nothing rots, is copied or is collected.   *)
(***************************************************************************)
EXTENDS MCExtentStream

CONSTANT Failed

FailureNext ==
  \/ \E R \in SUBSET Node : Create(R) \/ Seal(R)
  \/ AppendBlock \/ Acknowledge
  \/ \E n \in Node \ {Failed} : Fence(n)
  \/ \E n \in Node : Store(n) \/ Confirm(n) \/ Adopt(n)

FailureSpec == Init /\ [][FailureNext]_vars

=============================================================================
