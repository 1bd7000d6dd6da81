------------------------------- MODULE OneCart ------------------------------
(***************************************************************************)
(* Carts without replicas. A cart is a list of updates that ends with a    *)
(* seal, and its order is placed after that, once, with the result of all  *)
(* updates.                                                                *)
(***************************************************************************)
EXTENDS Sequences

CONSTANTS Cart, Result(_)

VARIABLES
    log,     \* log[k]: the updates of cart k
    orders   \* pairs of a cart and its contents at the checkout

vars == <<log, orders>>

IsSealed(k) == log[k] # <<>> /\ log[k][Len(log[k])].type = "seal"

Init == log = [k \in Cart |-> <<>>] /\ orders = {}

Extend(k) ==
  /\ ~IsSealed(k)
  /\ log'[k] # <<>>
  /\ log' = [log EXCEPT ![k] = Append(@, log'[k][Len(log'[k])])]
  /\ UNCHANGED orders

Order(k) ==
  /\ IsSealed(k)
  /\ orders' = orders \cup {<<k, Result(log[k])>>}
  /\ UNCHANGED log

Spec == Init /\ [][\E k \in Cart : Extend(k) \/ Order(k)]_vars

=============================================================================
