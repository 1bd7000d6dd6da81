--------------------------- MODULE Deregistration ---------------------------
(***************************************************************************)
(* The removal of one backend while balancers may never restart.  In       *)
(* LoadBalancer.tla a backend waits for every balancer, and every balancer *)
(* returns.  Here an operator deregisters a dead one, and the backend no   *)
(* longer waits for it.                                                    *)
(*                                                                         *)
(* Not modelled: requests, crashes, and the return of the backend.         *)
(***************************************************************************)
CONSTANTS
    Balancer,
    Dead            \* balancers that need never take another step

VARIABLES
    told,           \* the balancers to which the backend announced its removal
    heard,          \* those that have recorded it
    waiting,        \* those whose acknowledgement the backend still needs
    deregistered,   \* those that an operator has declared dead
    gone            \* the backend may be switched off

vars == <<told, heard, waiting, deregistered, gone>>

TypeOK ==
    /\ told \subseteq Balancer
    /\ heard \subseteq told
    /\ waiting \subseteq told
    /\ deregistered \subseteq Balancer
    /\ gone \in BOOLEAN

Init ==
    /\ told = {} /\ heard = {} /\ waiting = {} /\ deregistered = {}
    /\ gone = FALSE

Leaving == told # {}

Awaited == Balancer \ deregistered

Leave ==
    /\ ~Leaving
    /\ told' = Awaited
    /\ waiting' = Awaited
    /\ UNCHANGED <<heard, deregistered, gone>>

Hear(l) ==
    /\ l \in told \ heard
    /\ heard' = heard \cup {l}
    /\ UNCHANGED <<told, waiting, deregistered, gone>>

StopWaitingFor(l) ==
    /\ waiting' = waiting \ {l}
    /\ gone' = (Leaving /\ waiting' = {})

Release(l) ==
    /\ l \in heard \cap waiting
    /\ StopWaitingFor(l)
    /\ UNCHANGED <<told, heard, deregistered>>

\* The operator may be wrong, and name a live balancer.  The last one stays.
Deregister(l) ==
    /\ l \notin deregistered
    /\ deregistered \cup {l} # Balancer
    /\ deregistered' = deregistered \cup {l}
    /\ StopWaitingFor(l)
    /\ UNCHANGED <<told, heard>>

Next == Leave \/ \E l \in Balancer : Hear(l) \/ Release(l) \/ Deregister(l)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* Every balancer that is still registered knows that the backend is gone.
RemovalKnownInv == gone => Balancer \ deregistered \subseteq heard

FairSpec ==
    /\ Spec
    /\ \A l \in Balancer \ Dead : WF_vars(Hear(l)) /\ WF_vars(Release(l))
    /\ \A l \in Dead : WF_vars(Deregister(l))

\* A removal ends, unless the operator deregisters a live balancer.
RemovalEndsProp == Leaving ~> (gone \/ ~(deregistered \subseteq Dead))

=============================================================================
