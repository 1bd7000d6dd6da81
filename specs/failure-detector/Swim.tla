-------------------------------- MODULE Swim --------------------------------
(***************************************************************************)
(* SWIM, a membership protocol for large groups.  Each node probes one     *)
(* other at a time, and membership updates are piggybacked on the probes.  *)
(* Das, Gupta and Motivala, "SWIM: Scalable Weakly-consistent              *)
(* Infection-style Process Group Membership Protocol", DSN 2002, with the  *)
(* suspicions and incarnations of its section 4.2.                         *)
(*                                                                         *)
(* A node that does not answer is first suspected, and is notified. If it  *)
(* is alive, it refutes that with a higher incarnation. If no refutation   *)
(* arrives in time, it is declared dead. It can refute that, too.          *)
(*                                                                         *)
(* There is no time here.  A probe may fail at any moment, and a suspicion *)
(* may end at once, as in a network that loses every message.              *)
(* RefutationWindow.tla adds time.                                         *)
(*                                                                         *)
(* Not modelled: which node probes which, and which message carries a      *)
(* claim. Every claim can be received at any later time, any number of     *)
(* times. That covers loss, duplication, reordering and gossip.            *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Node,
    MaxInc  \* a bound: how many incarnations a node has

VARIABLES
    inc,   \* inc[j]: the incarnation of j, which its disk keeps
    view,  \* view[i][j]: i's entry for j; while i is down, all of view[i]
           \* is Unknown
    told   \* the gossiped updates (claims): suspect, dead, or left

vars == <<inc, view, told>>

Membership == INSTANCE Membership

Unknown == Membership!Unknown
Newer(update, old) == Membership!Newer(update, old)
Entry == [status : {"alive", "suspect", "dead", "left"}, inc : 1..MaxInc]
Claim == [node : Node, status : {"suspect", "dead", "left"}, inc : 1..MaxInc]

TypeOK ==
    /\ inc \in [Node -> 1..MaxInc]
    /\ view \in [Node -> [Node -> Entry \cup {Unknown}]]
    /\ told \subseteq Claim

Init == Membership!Init /\ told = {}

IsUp(i) == view[i][i].status # "unknown"

\* The node is up and has not left.
IsMember(i) == view[i][i].status = "alive"

\* i changes its entry for j, and gossips the change.
Declare(i, j, status, n) ==
    /\ view' = [view EXCEPT ![i][j] = [status |-> status, inc |-> n]]
    /\ told' = told \cup {[node |-> j, status |-> status, inc |-> n]}

----------------------------------------------------------------------------
(***************************************************************************)
(* The observers.                                                          *)
(***************************************************************************)

\* j has not answered i, nor the helpers that i has asked to probe it.
Suspect(i, j) ==
    /\ IsMember(i)
    /\ i # j
    /\ view[i][j].status = "alive"
    /\ Declare(i, j, "suspect", view[i][j].inc)
    /\ UNCHANGED inc

\* j has been suspect for long enough.
Confirm(i, j) ==
    /\ IsMember(i)
    /\ view[i][j].status = "suspect"
    /\ Declare(i, j, "dead", view[i][j].inc)
    /\ UNCHANGED inc

\* The updates about j that a node can receive. Every message of a node says
\* that its sender is alive, so "alive" needs no claim in told.
Gossip(j) ==
    [status : {"alive"}, inc : 1..inc[j]]
        \cup {[status |-> claim.status, inc |-> claim.inc] :
                claim \in {each \in told : each.node = j}}

IsGossiped(j, update) == update \in Gossip(j)

\* i receives a newer claim about j, from any node.
Hear(i, j, update) ==
    /\ IsUp(i)
    /\ i # j
    /\ IsGossiped(j, update)
    /\ Newer(update, view[i][j])
    /\ view' = [view EXCEPT ![i][j] = update]
    /\ UNCHANGED <<inc, told>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The observed.                                                           *)
(***************************************************************************)

\* A new incarnation is on disk before any message carries it.
Begin(j) ==
    /\ inc[j] < MaxInc
    /\ inc' = [inc EXCEPT ![j] = @ + 1]
    /\ view' = [view EXCEPT ![j][j] = [status |-> "alive", inc |-> inc[j] + 1]]
    /\ UNCHANGED told

\* j learns that it is suspect, or dead.
Refute(j) ==
    /\ IsMember(j)
    /\ \E claim \in told :
        claim.node = j /\ claim.inc = inc[j] /\ claim.status # "left"
    /\ Begin(j)

\* j starts again. Its new incarnation overrides all claims about earlier ones.
Join(j) ==
    /\ ~IsUp(j)
    /\ Begin(j)

Leave(j) ==
    /\ IsMember(j)
    /\ Declare(j, j, "left", inc[j])
    /\ UNCHANGED inc

\* A node that crashes forgets the others.
Crash(j) ==
    /\ IsUp(j)
    /\ view' = [view EXCEPT ![j] = [i \in Node |-> Unknown]]
    /\ UNCHANGED <<inc, told>>

----------------------------------------------------------------------------
Next ==
    \/ \E i, j \in Node :
        \/ Suspect(i, j) \/ Confirm(i, j)
        \/ \E update \in Gossip(j) : Hear(i, j, update)
    \/ \E j \in Node : Refute(j) \/ Join(j) \/ Leave(j) \/ Crash(j)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* No node knows of an incarnation that its owner has not begun.
IncarnationOwnerInv ==
    /\ \A i, j \in Node : view[i][j].inc <= inc[j]
    /\ \A claim \in told : claim.inc <= inc[claim.node]

\* A node replaces an entry only by a newer one, unless it crashes.
StatusMonotoneProp ==
    [][\A i, j \in Node :
        \/ view'[i][j] = view[i][j]
        \/ Newer(view'[i][j], view[i][j])
        \/ view'[i][i] = Unknown]_vars

RefinesMembership == Membership!Spec

----------------------------------------------------------------------------
(***************************************************************************)
(* If the network is good enough from some moment on, the detectors are    *)
(* right eventually. MCSwim.tla models such a network with a Suspect that  *)
(* cannot continue forever.                                                *)
(***************************************************************************)
\* Only members probe and are probed. So a node that has left need not receive
\* any more updates, and no node need learn that a node has left again.
IsWatching(i, j) ==
    IsMember(i) /\ ~(view[i][j].status = "left" /\ view[j][j].status = "left")

Fairness ==
    /\ \A i, j \in Node :
        /\ WF_vars(Suspect(i, j) /\ ~IsUp(j))
        /\ WF_vars(Confirm(i, j) /\ ~IsUp(j))
        /\ WF_vars(IsWatching(i, j) /\ Hear(i, j, view[j][j]))
    /\ \A j \in Node : WF_vars(Refute(j))

FairSpec == Spec /\ Fairness

\* If a node has crashed permanently, eventually no member lists it as alive.
StrongCompletenessProp ==
    \A i, j \in Node :
        <>[](IsMember(i) /\ ~IsUp(j)
                => view[i][j].status \notin {"alive", "suspect"})

\* Eventually every member's view of a live node equals that node's own.
ConvergesProp ==
    \A i, j \in Node :
        <>[](IsWatching(i, j) /\ IsUp(j) => view[i][j] = view[j][j])

\* Expected to fail: a node refutes its own death, and is alive again.
DebugDeadRejoins ==
    \A i, j \in Node :
        ~(view[i][j] = [status |-> "alive", inc |-> 2]
            /\ [node |-> j, status |-> "dead", inc |-> 1] \in told
            /\ IsUp(j))

============================================================================
