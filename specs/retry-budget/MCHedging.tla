------------------------------ MODULE MCHedging ------------------------------
(***************************************************************************)
(* Bounds and liveness for MCHedging*.cfg, and the faulty definitions that *)
(* the Broken configurations substitute.                                   *)
(***************************************************************************)
EXTENDS Hedging

TwoReplicas == {<<"s1", "s2">>, <<"s2", "s1">>}

\* These disable actions, and retries.
Never == FALSE /\ UNCHANGED vars
NeverOf(c) == Never
NoRetry(c) == FALSE

\* Server s1 hangs, and the other servers always succeed.
ReplyUnlessHung(a, ok) ==
    /\ a.server # "s1" /\ ok
    /\ replies' = replies \cup {[attempt |-> a, ok |-> ok]}
    /\ running' = running \ {a}
    /\ UNCHANGED <<open, sent, awaited, budget, crashed>>

FairSpec ==
    /\ Spec
    /\ \A c \in Call :
        /\ WF_vars(Hedge(c))
        /\ WF_vars(\E a \in Of(sent, c) : Reply(a, TRUE))
        /\ WF_vars(\E a \in Of(sent, c) : Win(a))

\* If the budget pays for a hedge, an idempotent call succeeds without a
\* timeout, although one server hangs.
MasksSlowServerProp == \A c \in Again : c \in open ~> c \notin open

----------------------------------------------------------------------------
\* Every call is hedged.
AnyCall(c) == TRUE

\* The hedge goes to the slow server itself.
SameServer(c) == {Primary(c)}

\* The losing attempt is not cancelled.
ForgetAll(c) ==
    /\ awaited' = awaited \ Of(awaited, c)
    /\ UNCHANGED <<sent, running, replies, budget, crashed>>

\* A hedge costs nothing.
Free(c) == UNCHANGED budget

=============================================================================
