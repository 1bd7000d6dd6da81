--------------------------- MODULE MCCartHistory ----------------------------
(***************************************************************************)
(* CalmCart, with the cart that the customer expects. The property         *)
(* compares each checkout with it, and uses neither the log nor the        *)
(* operator that computes a checkout.                                      *)
(***************************************************************************)
EXTENDS MCCalmCart

VARIABLE expected   \* for each cart, the quantities after all its updates

RecordedNext ==
  \/ \E k \in Cart, change \in Change :
       /\ Update(k, change)
       /\ expected' = [expected EXCEPT ![k][change.item] =
            IF change.type = "add" THEN @ + change.quantity ELSE 0]
  \/ /\ \E k \in Cart :
          \/ Seal(k)
          \/ \E r \in Replica :
               Checkout(r, k) \/ \E p \in DOMAIN log[k] : Learn(r, k, p)
     /\ UNCHANGED expected

RecordedSpec ==
  /\ Init /\ expected = [k \in Cart |-> [i \in Item |-> 0]]
  /\ [][RecordedNext]_<<vars, expected>>

\* Every sealed checkout returns what the customer has put into the cart.
ExpectedCheckoutInv ==
  \A a \in AnswersTo("checkout") : a.contents = expected[a.cart]

-----------------------------------------------------------------------------
\* The actions as they are before a configuration replaces them.
Original == INSTANCE CalmCart

\* A removal is confirmed, and is not logged.
UpdateOnlyAdditions(k, change) ==
  IF change.type = "add" THEN Original!Update(k, change)
  ELSE IsOpen(k) /\ UNCHANGED vars

=============================================================================
