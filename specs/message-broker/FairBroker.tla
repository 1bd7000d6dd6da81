----------------------------- MODULE FairBroker -----------------------------
(***************************************************************************)
(* Many tenants share a queue, and one of them sends far more than the     *)
(* others.  If the oldest message were always next, the others would wait  *)
(* until that backlog is gone.  So tenants take turns.  In each round a    *)
(* tenant has as many turns as its weight.  The next round begins when no  *)
(* waiting tenant has a turn left.  This is deficit round robin (Shreedhar *)
(* and Varghese, SIGCOMM 1995) where all messages cost the same.           *)
(*                                                                         *)
(* A quota bounds the backlog of each tenant.  Its producers wait while it *)
(* is full.                                                                *)
(*                                                                         *)
(* Not modelled: which message of a tenant is next, and what happens to it *)
(* then.  MessageBroker.tla is about that.                                 *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Tenant,
    Quota,        \* the limit of a tenant's backlog
    Weight        \* Weight[t]: the turns of tenant t in a round

VARIABLES
    waiting,      \* waiting[t]: the deliverable messages of t
    turns,        \* turns[t]: turns that t has taken in this round
    passed        \* passed[t]: turns of others while t waits for its next one

vars == <<waiting, turns, passed>>

TypeOK ==
    /\ waiting \in [Tenant -> 0..Quota]
    /\ \A t \in Tenant : turns[t] \in 0..Weight[t]
    /\ passed \in [Tenant -> Nat]

Init ==
    /\ waiting = [t \in Tenant |-> 0]
    /\ turns = [t \in Tenant |-> 0]
    /\ passed = [t \in Tenant |-> 0]

----------------------------------------------------------------------------
\* A message becomes deliverable: it is new, or visible again, or next in its
\* message group.
Send(t) ==
    /\ waiting[t] < Quota
    /\ waiting' = [waiting EXCEPT ![t] = @ + 1]
    /\ UNCHANGED <<turns, passed>>

HasTurn(t) == waiting[t] > 0 /\ turns[t] < Weight[t]

\* If no waiting tenant has a turn left, a new round begins.
TakeTurn(t) ==
    /\ waiting[t] > 0
    /\ HasTurn(t) \/ \A other \in Tenant : ~HasTurn(other)
    /\ waiting' = [waiting EXCEPT ![t] = @ - 1]
    /\ turns' = IF HasTurn(t)
                THEN [turns EXCEPT ![t] = @ + 1]
                ELSE [other \in Tenant |-> IF other = t THEN 1 ELSE 0]
    /\ passed' = [other \in Tenant |->
                    IF other = t \/ waiting[other] = 0
                    THEN 0
                    ELSE passed[other] + 1]

\* A late acknowledgement removes a message that was visible again.
Withdraw(t) ==
    /\ waiting[t] > 0
    /\ waiting' = [waiting EXCEPT ![t] = @ - 1]
    /\ passed' = [passed EXCEPT ![t] = IF waiting[t] = 1 THEN 0 ELSE @]
    /\ UNCHANGED turns

Next == \E t \in Tenant : Send(t) \/ TakeTurn(t) \/ Withdraw(t)

Spec == Init /\ [][Next]_vars

\* Consumers keep polling.
FairSpec == Spec /\ WF_vars(\E t \in Tenant : TakeTurn(t))

----------------------------------------------------------------------------
RECURSIVE Sum(_)
Sum(tenants) ==
    IF tenants = {}
    THEN 0
    ELSE LET t == CHOOSE t \in tenants : TRUE
         IN  Weight[t] + Sum(tenants \ {t})

\* However much the others send, a tenant waits for the rest of this round and
\* for one more round at most.
QuotaTenantLatencyInv ==
    \A t \in Tenant : passed[t] <= 2 * Sum(Tenant \ {t})

\* No tenant starves.
NoStarvationProp == \A t \in Tenant : []<>(passed[t] = 0)

\* The backlog of a tenant that stops sending drains, even if others go on.
BacklogDrainsProp ==
    \A t \in Tenant : <>[][~Send(t)]_vars => []<>(waiting[t] = 0)

----------------------------------------------------------------------------
\* Expected to fail: others can have all the turns of two rounds.
DebugOneRound == \A t \in Tenant : passed[t] <= Sum(Tenant \ {t})

=============================================================================
