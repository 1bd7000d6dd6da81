------------------------------ MODULE Retries ------------------------------
(***************************************************************************)
(* Retries with a budget. Clients call a front, which calls a server. If   *)
(* the server refuses or does not respond, the front may retry. Each call  *)
(* deposits a token in a bucket and a retry costs several, so retries add  *)
(* only a bounded share of load. Clients do not retry, because retries at  *)
(* two layers multiply. Google, "Site Reliability Engineering", chapters   *)
(* 21 and 22.                                                              *)
(*                                                                         *)
(* There is no clock: a timeout may fire at any time. Deadlines.tla has    *)
(* the durations. Messages may be lost or late, but are never duplicated.  *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Server,
    Once,       \* calls that must not be executed twice
    Again,      \* idempotent calls
    RetryCost,  \* the tokens that a retry costs
    MaxBudget

Call == Once \cup Again

VARIABLES
    to,         \* to[c]: the server of call c, or "nobody"
    phase,      \* phase[c]: "new", "asked", "open" at the front, or "closed"
    budget,     \* budget[s]: the front's tokens for calls to server s
    made,       \* the number of attempts so far
    sent,       \* <<c, n>>: attempt n, of call c, is in flight
    working,    \* <<c, n>>: the attempt is in the server's queue
    done,       \* done[c]: how often c was executed
    told        \* told[c]: the outcome that its client has

vars == <<to, phase, budget, made, sent, working, done, told>>

TypeOK ==
    /\ to \in [Call -> Server \cup {"nobody"}]
    /\ phase \in [Call -> {"new", "asked", "open", "closed"}]
    /\ budget \in [Server -> Int]
    /\ made \in Nat
    /\ sent \subseteq Call \X (1..made)
    /\ working \subseteq Call \X (1..made)
    /\ done \in [Call -> Nat]
    /\ told \in [Call -> {"nothing", "ok", "failed", "unknown"}]

Init ==
    /\ to = [c \in Call |-> "nobody"]
    /\ phase = [c \in Call |-> "new"]
    /\ budget = [s \in Server |-> 0]
    /\ made = 0
    /\ sent = {}
    /\ working = {}
    /\ done = [c \in Call |-> 0]
    /\ told = [c \in Call |-> "nothing"]

Min(a, b) == IF a < b THEN a ELSE b

\* The call was not executed, and will not be without a retry.
NotExecuted(c) ==
    /\ done[c] = 0
    /\ \A a \in sent \cup working : a[1] # c

----------------------------------------------------------------------------
(***************************************************************************)
(* A client.                                                               *)
(***************************************************************************)
\* The client sends its call.
Ask(c, s) ==
    /\ phase[c] = "new"
    /\ to' = [to EXCEPT ![c] = s]
    /\ phase' = [phase EXCEPT ![c] = "asked"]
    /\ UNCHANGED <<budget, made, sent, working, done, told>>

\* The call completes. "unknown" means that it timed out.
Tell(c, answer) ==
    /\ phase[c] # "new"
    /\ told[c] = "nothing"
    /\ answer # "unknown" => phase[c] = "closed"
    /\ answer = "ok" => done[c] > 0
    /\ answer = "failed" => NotExecuted(c)
    /\ told' = [told EXCEPT ![c] = answer]
    /\ UNCHANGED <<to, phase, budget, made, sent, working, done>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The front.                                                              *)
(***************************************************************************)
Send(c) ==
    /\ made' = made + 1
    /\ sent' = sent \cup {<<c, made + 1>>}
    /\ UNCHANGED <<to, working, done, told>>

\* The first attempt, which deposits a token.
Begin(c) ==
    /\ phase[c] = "asked"
    /\ phase' = [phase EXCEPT ![c] = "open"]
    /\ budget' = [budget EXCEPT ![to[c]] = Min(@ + 1, MaxBudget)]
    /\ Send(c)

\* A retry or a hedge. If an earlier attempt may have been executed, or still
\* may be, the call must be idempotent.
Retry(c) ==
    /\ phase[c] = "open"
    /\ c \in Again \/ NotExecuted(c)
    /\ budget[to[c]] >= RetryCost
    /\ budget' = [budget EXCEPT ![to[c]] = @ - RetryCost]
    /\ UNCHANGED phase
    /\ Send(c)

\* The call is answered, expires or is cancelled, or its request is lost.
Close(c) ==
    /\ phase[c] \in {"asked", "open"}
    /\ phase' = [phase EXCEPT ![c] = "closed"]
    /\ UNCHANGED <<to, budget, made, sent, working, done, told>>

\* The buckets restart empty, so restarts in an outage add no retries.
CrashFront ==
    /\ phase' = [c \in Call |-> IF phase[c] = "open" THEN "closed"
                                                     ELSE phase[c]]
    /\ budget' = [s \in Server |-> 0]
    /\ UNCHANGED <<to, made, sent, working, done, told>>

----------------------------------------------------------------------------
(***************************************************************************)
(* A server.                                                               *)
(***************************************************************************)
\* The attempt enters the queue.
Accept(c, n) ==
    /\ <<c, n>> \in sent
    /\ sent' = sent \ {<<c, n>>}
    /\ working' = working \cup {<<c, n>>}
    /\ UNCHANGED <<to, phase, budget, made, done, told>>

\* The server executes the attempt.
Finish(c, n) ==
    /\ <<c, n>> \in working
    /\ working' = working \ {<<c, n>>}
    /\ done' = [done EXCEPT ![c] = @ + 1]
    /\ UNCHANGED <<to, phase, budget, made, sent, told>>

\* The queue is full, the deadline has passed, or the attempt is cancelled or
\* lost.
Drop(c, n) ==
    /\ <<c, n>> \in sent \cup working
    /\ sent' = sent \ {<<c, n>>}
    /\ working' = working \ {<<c, n>>}
    /\ UNCHANGED <<to, phase, budget, made, done, told>>

----------------------------------------------------------------------------
Next ==
    \/ \E c \in Call :
        \/ \E s \in Server : Ask(c, s)
        \/ \E answer \in {"ok", "failed", "unknown"} : Tell(c, answer)
        \/ Begin(c) \/ Retry(c) \/ Close(c)
        \/ \E n \in 1..made : Accept(c, n) \/ Finish(c, n) \/ Drop(c, n)
    \/ CrashFront

Spec == Init /\ [][Next]_vars

=============================================================================
