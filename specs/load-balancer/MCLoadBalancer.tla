--------------------------- MODULE MCLoadBalancer ---------------------------
(***************************************************************************)
(* For the models in MCLoadBalancer*.cfg: symmetry, what is left out of a  *)
(* model, and the bugs that the MCLoadBalancerBroken*.cfg put in the place *)
(* of a definition.                                                        *)
(***************************************************************************)
EXTENDS LoadBalancerProperties, TLC

\* For liveness: the lasting faults, which balancers eventually detect.
CONSTANTS
    Dead,   \* these fail their checks, ...
    Grey    \* ... and these pass them, and fail requests

Symmetric ==
    Permutations(Balancer) \cup Permutations(Backend) \cup Permutations(Once)

Never == FALSE /\ UNCHANGED vars
NeverOf(a) == Never
NeverAt(a, b) == Never

\* A balancer may misjudge any backend. Only its right verdicts are certain to
\* come, so the three properties below assume that its mistakes end.
FailsRequests(b) == b \in Grey

JudgeRightly(l, b) ==
    \/ b \in Dead /\ TakeOut(l, b)
    \/ b \notin Dead /\ TakeBack(l, b)
    \/ FailsRequests(b) /\ Eject(l, b)
    \/ Readmit(l, b)

HealthSpec ==
    Spec /\ \A l \in Balancer, b \in Backend : WF_vars(JudgeRightly(l, b))

MistakesEnd == <>[][\E l \in Balancer, b \in Backend : JudgeRightly(l, b)]_vars

HealthyEventuallyUsedProp == MistakesEnd =>
    \A l \in Balancer, b \in Backend \ (Dead \cup Grey) :
        <>[](b \in Candidates(l))
DeadEventuallyUnusedProp == MistakesEnd =>
    \A l \in Balancer, b \in Dead : <>[](b \notin Candidates(l))
\* It is tried again now and then.
GreyEventuallyUnusedProp == MistakesEnd =>
    \A l \in Balancer, b \in Grey : []<>(b \notin Candidates(l))

----------------------------------------------------------------------------
\* There is no fail-open.
HealthyOnly(l) == Healthy(l)

\* Only ejected backends count as out: a check that fails everywhere at once
\* empties the pool.
OpenForEjected(l) ==
    LET Kept == {b \in Members(l) : view[l][b] # "ejected"}
    IN  IF 2 * Cardinality(Kept) < Cardinality(Members(l))
        THEN Members(l)
        ELSE Healthy(l)

\* It is switched off when the balancers have released it, work or not ...
RemoveAtWork(b) ==
    /\ Leaves(change[b])
    /\ released[b] = Balancer
    /\ gone' = gone \cup {b}
    /\ UNCHANGED <<requestVars, change, heard, released, view>>

\* ... or when it has notified them.
RemoveAtOnce(b) ==
    /\ Leaves(change[b])
    /\ \A r \in Request : <<r, b>> \notin working
    /\ gone' = gone \cup {b}
    /\ UNCHANGED <<requestVars, change, heard, released, view>>

\* Each backend that is slow under load is ejected, and the next one has more.
EjectAll(l, b) ==
    /\ view[l][b] = "healthy"
    /\ See(l, b, "ejected")

\* Any request is retried after a timeout.
RouteAgain(r, b) ==
    /\ phase[r] \in {"asked", "open"}
    /\ b \in Candidates(via[r]) \ tried[r]
    /\ phase' = [phase EXCEPT ![r] = "open"]
    /\ tried' = [tried EXCEPT ![r] = @ \cup {b}]
    /\ sent' = sent \cup {<<r, b>>}
    /\ UNCHANGED <<via, working, done, told, removalVars, view>>

\* A timeout is reported as a failure, while a backend may still execute.
TellTooSoon(r, answer) ==
    /\ phase[r] = "closed"
    /\ told[r] = "nothing"
    /\ answer = "ok" => done[r] > 0
    /\ answer = "failed" => done[r] = 0
    /\ told' = [told EXCEPT ![r] = answer]
    /\ UNCHANGED <<via, phase, tried, sent, working, done, removalVars, view>>

\* A balancer answers a backend that leaves only if it did not know that yet.
HearAndRelease(l, b, n) ==
    /\ n \in (heard[l][b] + 1)..change[b]
    /\ heard' = [heard EXCEPT ![l][b] = n]
    /\ released' = [released EXCEPT ![b] = @ \cup {l}]
    /\ UNCHANGED <<requestVars, change, gone, view>>

\* One error now and then is enough, and every backend has one.
AnyBackend(b) == TRUE

=============================================================================
