------------------------ MODULE TextbookLoadBalancer ------------------------
(***************************************************************************)
(* One load balancer in front of a pool of backends. Mitzenmacher, "The    *)
(* Power of Two Choices in Randomized Load Balancing", 2001; Vitillo,      *)
(* "Understanding Distributed Systems", chapter 18.                        *)
(*                                                                         *)
(* For each request the balancer draws two backends at random, and takes   *)
(* the one with fewer open requests. It also sends every backend a health  *)
(* check at intervals. A backend that misses several checks in a row is    *)
(* ejected from the pool, and it returns when it passes one.               *)
(*                                                                         *)
(* The module has only the balancer's state. A check may be lost or late,  *)
(* so any backend may miss one at any time. Not modelled: retries,         *)
(* draining, crashes, and further balancers.                               *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Client,
  Backend,
  Dead,       \* the backends that never pass a check
  MissesMax   \* this many missed checks in a row eject a backend

ASSUME Dead \subseteq Backend /\ MissesMax > 0

VARIABLES
  open,       \* open[b]: the clients whose request is at backend b
  misses      \* misses[b]: the checks that b has missed since it passed one

vars == <<open, misses>>

TypeOK ==
  /\ open \in [Backend -> SUBSET Client]
  /\ \A b, other \in Backend : b # other => open[b] \cap open[other] = {}
  /\ misses \in [Backend -> 0..MissesMax]

Init ==
  /\ open = [b \in Backend |-> {}]
  /\ misses = [b \in Backend |-> 0]

Load(b) == Cardinality(open[b])
IsIdle(c) == \A b \in Backend : c \notin open[b]

Ejected == {b \in Backend : misses[b] >= MissesMax}

\* If all backends seem to have failed, the checks are probably at fault. The
\* balancer then fails open: it ignores them.
Candidates == IF Ejected = Backend THEN Backend ELSE Backend \ Ejected

-----------------------------------------------------------------------------
(***************************************************************************)
(* Requests                                                                *)
(***************************************************************************)
\* b wins against a second candidate, if there is one. The best of three, or of
\* all, does so too, so those policies are allowed.
IsBetterOfTwo(b) ==
  \/ Candidates = {b}
  \/ \E other \in Candidates \ {b} : Load(b) <= Load(other)

Route(c, b) ==
  /\ IsIdle(c)
  /\ b \in Candidates
  /\ IsBetterOfTwo(b)
  /\ open' = [open EXCEPT ![b] = @ \cup {c}]
  /\ UNCHANGED misses

\* The backend responds, with a result or an error. It may have been ejected
\* meanwhile.
Finish(c, b) ==
  /\ c \in open[b]
  /\ open' = [open EXCEPT ![b] = @ \ {c}]
  /\ UNCHANGED misses

-----------------------------------------------------------------------------
(***************************************************************************)
(* Health checks                                                           *)
(***************************************************************************)
\* The last of MissesMax misses ejects the backend.
MissCheck(b) ==
  /\ b \notin Ejected
  /\ misses' = [misses EXCEPT ![b] = @ + 1]
  /\ UNCHANGED open

\* An ejected backend is still checked, or it could never return.
PassCheck(b) ==
  /\ b \notin Dead
  /\ misses' = [misses EXCEPT ![b] = 0]
  /\ UNCHANGED open

-----------------------------------------------------------------------------
Next ==
  \/ \E c \in Client, b \in Backend : Route(c, b) \/ Finish(c, b)
  \/ \E b \in Backend : MissCheck(b) \/ PassCheck(b)

Spec == Init /\ [][Next]_vars

\* The checks go on: a dead backend keeps missing them, and any other passes one
\* now and then. WF says that an action which stays enabled is eventually taken.
FairSpec ==
  /\ Spec
  /\ \A b \in Dead : WF_vars(MissCheck(b))
  /\ \A b \in Backend \ Dead : WF_vars(PassCheck(b))

-----------------------------------------------------------------------------
(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
GetsRequest(b) == open'[b] \ open[b] # {}

\* The backends that should get requests. The properties do not use Candidates
\* and Load, or they would share any mistake in them.
InUse ==
  LET passing == {b \in Backend : misses[b] < MissesMax}
  IN  IF passing = {} THEN Backend ELSE passing

\* No request goes to a backend that is busier than all other candidates.
NeverBusiestProp ==
  [][\A b \in Backend :
       GetsRequest(b) /\ InUse # {b} =>
         \E other \in InUse \ {b} :
           Cardinality(open[b]) <= Cardinality(open[other])]_vars

\* An ejected backend gets no request, unless all are ejected.
AvoidsEjectedProp == [][\A b \in Backend : GetsRequest(b) => b \in InUse]_vars

\* Whatever the checks report, a request can be routed.
RoutableInv ==
  \A c \in Client :
    IsIdle(c) => \E b \in Backend : ENABLED (Route(c, b) /\ c \in open'[b])

\* A dead backend is eventually ejected for good.
DeadIsEjectedProp == <>[](Dead \subseteq Ejected)

\* Any other backend returns from each ejection. ~> reads "leads to".
ReturnsProp == \A b \in Backend \ Dead : b \in Ejected ~> b \notin Ejected

\* Expected to fail: checks can be wrong, so a working backend can be ejected.
DebugOnlyDeadEjected == Ejected \subseteq Dead

=============================================================================
