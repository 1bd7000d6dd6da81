-------------------------------- MODULE Lamp --------------------------------
\* Recorded for test/cli/tlc: a lamp that counts how often it was switched.
EXTENDS Naturals, Sequences, TLC

CONSTANT Limit

VARIABLES
  lit,     \* is the lamp on?
  count    \* how often it was switched

vars == <<lit, count>>

Init == lit = FALSE /\ count = 0

Switch ==
  /\ count < Limit
  /\ lit' = ~lit
  /\ count' = count + 1

Rest == count = Limit /\ UNCHANGED vars

Next == Switch \/ Rest
NextNoRest == Switch
NextAssert == Switch /\ Assert(count < 2, <<"count is", count>>)
NextWrong == Switch /\ count' # Head(<<>>)
NextPrint == Switch /\ PrintT(<<"switched", count>>)



Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ WF_vars(Next)

TypeOK == lit \in BOOLEAN /\ count \in 0..Limit
FewInv == count < 2
NeverInv == lit
WrongInv == IF count = 1 THEN count = "one" ELSE TRUE
GrowsProp == [][count' = count + 1 /\ count' # 2]_vars
ClimbsProp == lit = FALSE /\ [][count' # 2]_vars
LitProp == <>[]lit
HeadInv == count < 2 \/ Head(<<>>) = 1
StartInv == <<1, 2>>[count] > 0
WrongProp == []<>(<<1, 2>>[count + 1] > 0)
TwinInv == count < 2 \/ Head(<<>>) = 2
NextOutside == Switch /\ count' # <<1>>[count]
NextPartial == count' = 1
AlwaysFew == []FewInv
AlwaysHead == []HeadInv
NextTwin == Switch /\ count' # 1 + Head(<<>>)
NextLater == Switch \/ NextWrong
==============================================================================
