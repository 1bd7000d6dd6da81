----------------------------- MODULE MCRetries -----------------------------
(***************************************************************************)
(* Bounds for MCRetries*.cfg, and the faulty definitions that the Broken   *)
(* configurations substitute.                                              *)
(***************************************************************************)
EXTENDS RetriesProperties

Never == FALSE /\ UNCHANGED vars

----------------------------------------------------------------------------
\* The front retries without checking the budget.
RetryWithoutBudget(c) ==
    /\ phase[c] = "open"
    /\ c \in Again \/ NotExecuted(c)
    /\ budget' = [budget EXCEPT ![to[c]] = @ - RetryCost]
    /\ UNCHANGED phase
    /\ Send(c)

\* A call that is not idempotent is retried after a timeout.
RetryAnything(c) ==
    /\ phase[c] = "open"
    /\ budget[to[c]] >= RetryCost
    /\ budget' = [budget EXCEPT ![to[c]] = @ - RetryCost]
    /\ UNCHANGED phase
    /\ Send(c)

\* Clients retry too.
AskOften(c, s) ==
    /\ phase[c] \in {"new", "closed"}
    /\ told[c] = "nothing"
    /\ to[c] \in {"nobody", s}
    /\ to' = [to EXCEPT ![c] = s]
    /\ phase' = [phase EXCEPT ![c] = "asked"]
    /\ UNCHANGED <<budget, made, sent, working, done, told>>

\* A front restarts with a full budget.
CrashAndSave ==
    /\ phase' = [c \in Call |-> IF phase[c] = "open" THEN "closed"
                                                     ELSE phase[c]]
    /\ budget' = [s \in Server |-> MaxBudget]
    /\ UNCHANGED <<to, made, sent, working, done, told>>

\* A timeout is reported as a definite failure.
TellTooSoon(c, answer) ==
    /\ phase[c] # "new"
    /\ told[c] = "nothing"
    /\ answer = "ok" => done[c] > 0
    /\ told' = [told EXCEPT ![c] = answer]
    /\ UNCHANGED <<to, phase, budget, made, sent, working, done>>

\* The server gets no cancellation, and ignores deadlines.
DropIfAwaited(c, n) ==
    /\ phase[c] = "open"
    /\ <<c, n>> \in sent \cup working
    /\ sent' = sent \ {<<c, n>>}
    /\ working' = working \ {<<c, n>>}
    /\ UNCHANGED <<to, phase, budget, made, done, told>>

=============================================================================
