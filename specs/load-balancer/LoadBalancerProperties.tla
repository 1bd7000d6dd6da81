----------------------- MODULE LoadBalancerProperties -----------------------
(***************************************************************************)
(* The properties of LoadBalancer.tla, and the fairness that they need.    *)
(***************************************************************************)
EXTENDS LoadBalancer

\* To its clients the service is one server that never leaves.
OneServer == INSTANCE OneServer WITH
    asked <- {r \in Request : phase[r] # "new"}
RefinesOneServer == OneServer!Spec

\* A request that must not be retried is executed at most once.
AtMostOnceInv == \A r \in Once : done[r] <= 1

\* A balancer that has members can pass a new request on to one of them.
ForwardsInv ==
    \A r \in Request : phase[r] = "asked" /\ Members(via[r]) # {} =>
        \E b \in Backend : ENABLED (Route(r, b) /\ <<r, b>> \in sent')

\* No request is in flight to a backend that has been removed.
NoRouteToRemovedInv == \A try \in sent : try[2] \notin gone

\* A backend finishes its queue before it is removed.
DrainLosesNothingInv == \A try \in working : try[2] \notin gone

\* Ejections stay within their budget.
EjectBudgetInv ==
    \A l \in Balancer :
        Cardinality({b \in Backend : view[l][b] = "ejected"}) <= MaxEjected

\* Whatever the checks say, at least half of the members share the load.
FailOpenInv ==
    \A l \in Balancer :
        2 * Cardinality(Candidates(l)) >= Cardinality(Members(l))

----------------------------------------------------------------------------
(***************************************************************************)
(* Liveness, once crashes have stopped.  Messages arrive, backends work,   *)
(* and balancers look again and again at what the checks say.              *)
(***************************************************************************)
Fairness ==
    /\ \A r \in Request, b \in Backend :
        WF_vars(Accept(r, b)) /\ WF_vars(Finish(r, b))
    /\ \A b \in Backend : WF_vars(Remove(b))
    /\ \A l \in Balancer, b \in Backend :
        /\ WF_vars(Hear(l, b, change[b])) /\ WF_vars(Release(l, b))
        /\ WF_vars(TakeOut(l, b)) /\ WF_vars(TakeBack(l, b))
        /\ WF_vars(Eject(l, b)) /\ WF_vars(Readmit(l, b))

FairSpec == Spec /\ Fairness

\* A draining backend is eventually removed.
RemovalEndsProp == \A b \in Backend : Leaves(change[b]) ~> b \in gone

----------------------------------------------------------------------------
\* Expected to fail: a backend works on although no balancer routes to it ...
DebugDrained ==
    \A try \in working : \E l \in Balancer : ~Leaves(heard[l][try[2]])

\* ... and a request that is not retried can be done after its client gave up.
DebugDoneLate ==
    ~\E r \in Once, b \in Backend : told[r] = "unknown" /\ <<r, b>> \in sent

=============================================================================
