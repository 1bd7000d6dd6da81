------------------------------- MODULE Hedging -------------------------------
(***************************************************************************)
(* Hedged requests, as the front sees them. If an attempt of an idempotent *)
(* call is slow, the front sends a copy to a replica. The first success    *)
(* wins, and the other attempt is cancelled. A hedge is paid from the      *)
(* retry budget. Dean and Barroso, "The Tail at Scale", 2013.              *)
(*                                                                         *)
(* There is no clock, so the hedging delay and the timeout may end at any  *)
(* time. Clients and the execution of calls are in Retries.tla, where a    *)
(* hedge is one more Retry. A lost message is one that is never received.  *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Server,
    Once,       \* calls that must not be executed twice
    Again,      \* idempotent calls
    Replica,    \* pairs <<s, r>>: a hedge for server s goes to server r
    RetryCost,  \* the tokens that a retry or a hedge costs
    MaxBudget   \* the capacity of each token bucket

Call == Once \cup Again

VARIABLES
    open,       \* the calls that the front has begun and not closed
    sent,       \* all attempts: [call, number, server]
    awaited,    \* the attempts that the front waits for
    running,    \* the attempts that are neither answered nor cancelled
    replies,    \* the servers' responses: [attempt, ok]
    budget,     \* budget[s]: the tokens for calls to server s
    crashed     \* whether the front has crashed

vars == <<open, sent, awaited, running, replies, budget, crashed>>

TypeOK ==
    /\ open \subseteq Call
    /\ \A a \in sent : a.call \in Call /\ a.server \in Server
    /\ awaited \subseteq sent /\ running \subseteq sent
    /\ \A r \in replies : r.attempt \in sent /\ r.ok \in BOOLEAN
    /\ budget \in [Server -> 0..MaxBudget]
    /\ crashed \in BOOLEAN

Init ==
    /\ open = {}
    /\ sent = {} /\ awaited = {} /\ running = {} /\ replies = {}
    /\ budget = [s \in Server |-> 0]
    /\ crashed = FALSE

Of(attempts, c) == {a \in attempts : a.call = c}

\* The server of a call's first attempt.
Primary(c) ==
    LET all == Of(sent, c)
    IN  (CHOOSE a \in all : \A b \in all : a.number <= b.number).server

IsHedge(a) == a.server # Primary(a.call)

HedgeTargets(c) == {r \in Server : <<Primary(c), r>> \in Replica}

IsIdempotent(c) == c \in Again

CanPay(c) == budget[Primary(c)] >= RetryCost

\* Whether a call may stay open when it awaits no attempt.
MayRetry(c) == CanPay(c)

Send(c, s) ==
    LET a == [call |-> c, number |-> Cardinality(sent) + 1, server |-> s]
    IN  /\ sent' = sent \cup {a}
        /\ awaited' = awaited \cup {a}
        /\ running' = running \cup {a}
        /\ UNCHANGED <<replies, crashed>>

Pay(c) == budget' = [budget EXCEPT ![Primary(c)] = @ - RetryCost]

\* The front stops waiting for the attempts of c, and cancels them.
CancelAll(c) ==
    /\ awaited' = awaited \ Of(awaited, c)
    /\ running' = running \ Of(awaited, c)
    /\ UNCHANGED <<sent, replies, budget, crashed>>

----------------------------------------------------------------------------
\* The first attempt deposits a token.
Begin(c, s) ==
    /\ ~crashed /\ Of(sent, c) = {}
    /\ open' = open \cup {c}
    /\ budget' = [budget EXCEPT ![s] = IF @ < MaxBudget THEN @ + 1 ELSE @]
    /\ Send(c, s)

\* The latest attempt is slow, or its failure is arriving. It has no hedge yet,
\* so a replica gets a copy.
Hedge(c) ==
    /\ IsIdempotent(c)
    /\ \E a \in Of(awaited, c) :
        ~IsHedge(a) /\ \A b \in Of(sent, c) : b.number <= a.number
    /\ CanPay(c) /\ Pay(c)
    /\ \E r \in HedgeTargets(c) : Send(c, r)
    /\ UNCHANGED open

\* After a backoff, the primary gets another attempt.
Retry(c) ==
    /\ c \in open /\ Of(awaited, c) = {}
    /\ CanPay(c) /\ Pay(c)
    /\ Send(c, Primary(c))
    /\ UNCHANGED open

\* A server responds once. A cancellation may reach it too late.
Reply(a, ok) ==
    /\ \A r \in replies : r.attempt # a
    /\ replies' = replies \cup {[attempt |-> a, ok |-> ok]}
    /\ running' = running \ {a}
    /\ UNCHANGED <<open, sent, awaited, budget, crashed>>

\* The first success ends the call, and the other attempt is cancelled.
Win(a) ==
    /\ a.call \in open
    /\ [attempt |-> a, ok |-> TRUE] \in replies
    /\ open' = open \ {a.call}
    /\ CancelAll(a.call)

\* One attempt has failed. The call goes on waiting for the other one.
Fail(a) ==
    /\ a \in awaited
    /\ [attempt |-> a, ok |-> FALSE] \in replies
    /\ awaited' = awaited \ {a}
    /\ open' = IF Of(awaited', a.call) # {} \/ MayRetry(a.call)
               THEN open ELSE open \ {a.call}
    /\ UNCHANGED <<sent, running, replies, budget, crashed>>

\* An attempt and its hedge share one timeout.
TimeOut(c) ==
    /\ Of(awaited, c) # {}
    /\ open' = IF MayRetry(c) THEN open ELSE open \ {c}
    /\ CancelAll(c)

\* The caller has cancelled the call, or no retry is possible.
Close(c) ==
    /\ c \in open
    /\ open' = open \ {c}
    /\ CancelAll(c)

\* The model ends here. Retries.tla has the restart.
Crash ==
    /\ ~crashed /\ crashed' = TRUE
    /\ open' = {}
    /\ sent' = {} /\ awaited' = {} /\ running' = {} /\ replies' = {}
    /\ budget' = [s \in Server |-> 0]

Next ==
    \/ \E c \in Call, s \in Server : Begin(c, s)
    \/ \E c \in Call : Hedge(c) \/ Retry(c) \/ TimeOut(c) \/ Close(c)
    \/ \E a \in sent : Win(a) \/ Fail(a) \/ \E ok \in BOOLEAN : Reply(a, ok)
    \/ Crash

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* A call that must not be executed twice never has two attempts at once.
OnlyIdempotentHedgedInv ==
    \A a, b \in awaited : a.call = b.call /\ a # b => a.call \in Again

\* Concurrent attempts of a call go to different servers.
DistinctReplicasInv ==
    \A a, b \in awaited : a.call = b.call /\ a # b => a.server # b.server

\* An attempt that the front no longer awaits was answered or cancelled.
LoserCancelledInv == running \subseteq awaited

\* Hedges and retries together add at most 1 / RetryCost of the calls.
HedgeBudgetInv ==
    LET calls == Cardinality({a.call : a \in sent})
    IN  RetryCost * (Cardinality(sent) - calls) <= calls

\* Expected to fail: both attempts of a hedged call can be executed.
DebugBothExecuted ==
    \A r, q \in replies :
        r.ok /\ q.ok /\ r.attempt.call = q.attempt.call => r = q

=============================================================================
