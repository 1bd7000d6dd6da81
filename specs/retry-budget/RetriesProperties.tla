------------------------- MODULE RetriesProperties -------------------------
(***************************************************************************)
(* The properties of Retries.tla, and the fairness that they need.         *)
(***************************************************************************)
EXTENDS Retries

Asked == {c \in Call : to[c] # "nobody"}

\* Clients see one server that never fails.
OneServer == INSTANCE OneServer WITH asked <- Asked
RefinesOneServer == OneServer!Spec

\* A call that is not idempotent has at most one execution or live attempt.
NoRetryOfNonIdempotentInv ==
    \A c \in Once :
        done[c] + Cardinality({a \in sent \cup working : a[1] = c}) <= 1

\* A bucket is never overdrawn.
BudgetNeverNegativeInv == \A s \in Server : budget[s] >= 0

\* Each call causes one attempt, and 1 / RetryCost of a retry.
AmplificationInv ==
    /\ Cardinality({c \in Call : phase[c] = "open"}) <= made
    /\ RetryCost * (made - Cardinality(Asked)) <= Cardinality(Asked)

----------------------------------------------------------------------------
(***************************************************************************)
(* Liveness. Clients time out and cancel their calls. The server may hang. *)
(***************************************************************************)
Cancel(c) == told[c] # "nothing" /\ Close(c)
Release(c) == phase[c] = "closed" /\ \E n \in 1..made : Drop(c, n)

FairSpec ==
    /\ Spec
    /\ \A c \in Call :
        /\ WF_vars(Tell(c, "unknown"))
        /\ WF_vars(Cancel(c))
        /\ WF_vars(Release(c))

\* Every call eventually has an outcome.
EveryCallEndsProp == \A c \in Call : c \in Asked ~> told[c] # "nothing"

\* After a client stops waiting, the server eventually drops its call.
CancelReleasesDownstreamProp ==
    \A c \in Call :
        told[c] # "nothing" ~> \A a \in sent \cup working : a[1] # c

----------------------------------------------------------------------------
\* Expected to fail: an idempotent call can be executed twice.
DebugDoneTwice == \A c \in Call : done[c] <= 1

\* Expected to fail: a server can work for a client that has timed out.
DebugWorksLate == \A a \in working : told[a[1]] = "nothing"

=============================================================================
