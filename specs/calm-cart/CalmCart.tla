------------------------------ MODULE CalmCart ------------------------------
(***************************************************************************)
(* A replicated shopping cart (Alvaro et al., CIDR 2011; Hellerstein and   *)
(* Alvaro, "Keeping CALM", CACM 2020). The owner of a cart numbers its     *)
(* updates. Replicas collect them as a growing set of facts, in any order  *)
(* and without coordination. A checkout is correct only after a seal,      *)
(* which tells the replicas that the set is complete.                      *)
(*                                                                         *)
(* There are no messages: a replica may learn any fact at any time, which  *)
(* covers loss, duplication, reordering and partitions. All variables are  *)
(* durable, so a crash is a stuttering step.                               *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Replica, Cart, Item, Quantity,
    MaxUpdate,   \* the number of updates that a cart takes
    Query        \* the queries that clients ask

ASSUME Query \subseteq {"added", "unsealedCheckout", "checkout"}

VARIABLES
    log,        \* log[k]: the facts of cart k at its owner, by position
    known,      \* known[r][k]: the positions of the facts that replica r has
    received,   \* a history variable: the positions that have reached r
    answers     \* the answers that replicas have given

vars == <<log, known, received, answers>>

Change == [type : {"add"}, item : Item, quantity : Quantity]
            \cup [type : {"remove"}, item : Item]
SealFact == [type |-> "seal"]

TypeOK ==
  /\ \A k \in Cart : log[k] \in Seq(Change \cup {SealFact})
  /\ \A r \in Replica, k \in Cart :
       /\ known[r][k] \subseteq received[r][k]
       /\ received[r][k] \subseteq DOMAIN log[k]
  /\ \A a \in answers : a.query \in Query /\ a.cart \in Cart

Init ==
  /\ log = [k \in Cart |-> <<>>]
  /\ known = [r \in Replica |-> [k \in Cart |-> {}]]
  /\ received = known
  /\ answers = {}

\* The quantity of each item after the facts at positions P, in their order.
Contents(facts, P) ==
  LET after[n \in 0..Len(facts)] ==
        IF n = 0 THEN [i \in Item |-> 0]
        ELSE LET f == facts[n]
                 before == after[n - 1]
             IN IF n \notin P \/ f.type = "seal" THEN before
                ELSE [before EXCEPT ![f.item] =
                        IF f.type = "add" THEN @ + f.quantity ELSE 0]
  IN after[Len(facts)]

Result(facts) == Contents(facts, DOMAIN facts)

Additions(k, P) == Contents(log[k], {p \in P : log[k][p].type = "add"})

-----------------------------------------------------------------------------
\* The owner of a cart.

IsOpen(k) == \A p \in DOMAIN log[k] : log[k][p].type # "seal"

Update(k, change) ==
  /\ IsOpen(k)
  /\ Len(log[k]) < MaxUpdate
  /\ log' = [log EXCEPT ![k] = Append(@, change)]
  /\ UNCHANGED <<known, received, answers>>

\* The positions before the seal are its manifest.
Seal(k) ==
  /\ IsOpen(k)
  /\ log' = [log EXCEPT ![k] = Append(@, SealFact)]
  /\ UNCHANGED <<known, received, answers>>

-----------------------------------------------------------------------------
\* The replicas.

Join(k, P, p) == P \cup {p}

\* A fact arrives from the owner.
Learn(r, k, p) ==
  /\ p \in DOMAIN log[k] \ received[r][k]
  /\ known' = [known EXCEPT ![r][k] = Join(k, @, p)]
  /\ received' = [received EXCEPT ![r][k] = @ \cup {p}]
  /\ UNCHANGED <<log, answers>>

Gossip(r, peer, k, p) == p \in known[peer][k] /\ Learn(r, k, p)

Answer(query, k, contents) ==
  /\ answers' =
       answers \cup {[query |-> query, cart |-> k, contents |-> contents]}
  /\ UNCHANGED <<log, known, received>>

Added(r, k) ==
  /\ "added" \in Query
  /\ Answer("added", k, Additions(k, known[r][k]))

UnsealedCheckout(r, k) ==
  /\ "unsealedCheckout" \in Query
  /\ Answer("unsealedCheckout", k, Contents(log[k], known[r][k]))

IsComplete(k, P) == \E p \in P : log[k][p].type = "seal" /\ 1..p \subseteq P

Checkout(r, k) ==
  /\ "checkout" \in Query
  /\ IsComplete(k, known[r][k])
  /\ Answer("checkout", k, Contents(log[k], known[r][k]))

Next ==
  \/ \E k \in Cart : Seal(k) \/ \E change \in Change : Update(k, change)
  \/ \E r \in Replica, k \in Cart :
       \/ \E p \in DOMAIN log[k] :
            Learn(r, k, p) \/ \E peer \in Replica : Gossip(r, peer, k, p)
       \/ Added(r, k) \/ UnsealedCheckout(r, k) \/ Checkout(r, k)

Spec == Init /\ [][Next]_vars

FairSpec ==
  /\ Spec
  /\ \A r, peer \in Replica :
       WF_vars(\E k \in Cart : \E p \in DOMAIN log[k] : Gossip(r, peer, k, p))

\* A checkout needs only its owner and any one replica, and no gossip.
Survivor == CHOOSE r \in Replica : TRUE
OneReplicaSpec ==
  /\ Spec
  /\ \A k \in Cart :
       /\ WF_vars(~IsOpen(k) /\ \E p \in DOMAIN log[k] : Learn(Survivor, k, p))
       /\ WF_vars(Checkout(Survivor, k))

-----------------------------------------------------------------------------
AnswersTo(query) == {a \in answers : a.query = query}

\* Two replicas are two runs on the same input.  If the same facts have
\* reached them, in whatever order, they have the same contents.
ConfluenceInv ==
  \A r, s \in Replica, k \in Cart :
    received[r][k] = received[s][k] =>
      Contents(log[k], known[r][k]) = Contents(log[k], known[s][k])

\* A replica never forgets a fact, so the monotonic query only grows, and a
\* complete cart stays complete.
MonotonicProp ==
  [][\A r \in Replica, k \in Cart : known[r][k] \subseteq known'[r][k]]_vars

\* An answer to the monotonic query may be incomplete, but is never retracted.
AddedIsLowerBoundInv ==
  \A a \in AnswersTo("added") : \A i \in Item :
    a.contents[i] <= Additions(a.cart, DOMAIN log[a.cart])[i]

\* Every sealed checkout, at any replica, is the result of all updates.
SealedCorrectInv ==
  \A a \in AnswersTo("checkout") : a.contents = Result(log[a.cart])

\* Expected to fail: an unsealed checkout can return contents that the cart
\* never had at any time.
DebugUnsealedCorrect ==
  \A a \in AnswersTo("unsealedCheckout") : \E n \in 0..Len(log[a.cart]) :
    a.contents = Contents(log[a.cart], 1..n)

ConvergesProp == <>[](\A r, s \in Replica : known[r] = known[s])

CheckoutEndsProp ==
  \A k \in Cart : ~IsOpen(k) ~> \E a \in AnswersTo("checkout") : a.cart = k

Single == INSTANCE OneCart WITH
  orders <- {<<a.cart, a.contents>> : a \in AnswersTo("checkout")}
RefinesOneCart == Single!Spec

=============================================================================
