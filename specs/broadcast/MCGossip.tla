------------------------------ MODULE MCGossip ------------------------------
(***************************************************************************)
(* For the models in MCGossip*.cfg: symmetry, and the bugs that the        *)
(* MCGossipBroken*.cfg put in place of a definition.                       *)
(***************************************************************************)
EXTENDS Gossip, TLC

Symmetric == Permutations(Node)

\* Disables partitions, which only delay messages and so do not affect safety.
Never(nodes) == FALSE

----------------------------------------------------------------------------
(***************************************************************************)
(* Bugs.                                                                   *)
(***************************************************************************)
\* The digest is one number: how many messages a node has of all the others.
RECURSIVE Sum(_, _)
Sum(clock, nodes) ==
    IF nodes = {} THEN 0
    ELSE LET o == CHOOSE o \in nodes : TRUE
         IN  clock[o] + Sum(clock, nodes \ {o})

OffersByCount(q, p, o) ==
    /\ have[p][o] \in forgotten[q][o] .. have[q][o] - 1
    /\ Sum(have[p], Node) < Sum(have[q], Node)

\* A message counts as stable as soon as a majority has it.
IsOnMajority(o, n) ==
    2 * Cardinality({q \in Node : have[q][o] >= n}) > Cardinality(Node)

\* Lost messages are not retransmitted.
NoRetransmissionSpec == Spec /\ WF_vars(Heal)

\* Under weak fairness, recurring partitions can delay a copy forever.
WeakFairness ==
    /\ WF_vars(Heal)
    /\ \A p, q, o \in Node : WF_vars(q \notin gone /\ Receive(p, q, o))

WeakSpec == Spec /\ WeakFairness

\* Expected to fail: a node can have what another one has forgotten.
DebugForgotten ==
    \A p, o \in Node : forgotten[p][o] = 0

=============================================================================
