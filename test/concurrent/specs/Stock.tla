---- MODULE Stock ----
EXTENDS Integers, Sequences
VARIABLES left, sold
Init == left = 2 /\ sold = <<>>
Sell(buyer) ==
  /\ left > 0
  /\ left' = left - 1
  /\ sold' = Append(sold, buyer)
Next == \E buyer \in {"c1", "c2", "c3"} : Sell(buyer)
Spec == Init /\ [][Next]_<<left, sold>>
====
