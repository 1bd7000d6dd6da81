---------------------------- MODULE TextbookRetry ---------------------------
(***************************************************************************)
(* Timeouts, retries and a retry budget. Brooker, "Timeouts, retries and   *)
(* backoff with jitter"; Google, "Site Reliability Engineering", chapters  *)
(* 21 and 22.                                                              *)
(*                                                                         *)
(* A client calls a server, and retries if an attempt is refused or times  *)
(* out. A retry hides a rare failure, but has two dangers. An attempt that *)
(* timed out may have been executed, so only an idempotent call may be     *)
(* retried then. And if the server fails because it is overloaded, retries *)
(* multiply its load. So each call puts one token into a bucket, and a     *)
(* retry takes several out.                                                *)
(*                                                                         *)
(* There is no clock: an attempt may time out at any moment, and the       *)
(* backoff before a retry is only in the code. A message may arrive at any *)
(* later time, or never, but the network does not duplicate requests. Not  *)
(* modelled: crashes, and concurrent calls.                                *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Client,
  Server,
  MaxAttempts,  \* of one call, with the first
  RetryCost,    \* in tokens: 10 allows one retry for every ten calls
  MaxTokens     \* the capacity of the bucket, which limits a burst of retries

VARIABLES
  call,          \* at the client: the number of its latest call, or 0
  isIdempotent,  \* at the client: whether that call may be executed twice
  attempt,       \* at the client: that call's attempt; 0 once it has ended
  tokens,        \* at the client: the retry budget
  executed,      \* at the server: the requests that it has executed
  messages       \* every message that was ever sent

vars == <<call, isIdempotent, attempt, tokens, executed, messages>>

Requests == {m \in messages : m.type = "Request"}

TypeOK ==
  /\ call \in Nat
  /\ isIdempotent \in BOOLEAN
  /\ attempt \in 0..MaxAttempts
  /\ tokens \in 0..MaxTokens
  /\ executed \subseteq Requests
  /\ \A m \in messages : m.type \in {"Request", "Ok", "Refused"}

Init ==
  /\ call = 0
  /\ isIdempotent = FALSE
  /\ attempt = 0
  /\ tokens = 0
  /\ executed = {}
  /\ messages = {}

Request(c, n, idempotent) ==
  [type |-> "Request", source |-> Client, dest |-> Server,
   call |-> c, attempt |-> n, isIdempotent |-> idempotent]

\* A response names its attempt. The refusal of an earlier attempt says nothing
\* about a later one.
Response(type, c, n) ==
  [type |-> type, source |-> Server, dest |-> Client, call |-> c, attempt |-> n]

Send(m) == messages' = messages \cup {m}

-----------------------------------------------------------------------------
(***************************************************************************)
(* The client                                                              *)
(***************************************************************************)
\* The first attempt is free, and earns a token.
Call(idempotent) ==
  /\ attempt = 0
  /\ call' = call + 1
  /\ isIdempotent' = idempotent
  /\ attempt' = 1
  /\ tokens' = IF tokens < MaxTokens THEN tokens + 1 ELSE tokens
  /\ Send(Request(call + 1, 1, idempotent))
  /\ UNCHANGED executed

\* A refused attempt was not executed. One that timed out may have been, or may
\* still be: the client cannot tell a lost request from a lost or slow response.
IsSafeToRetry == isIdempotent \/ Response("Refused", call, attempt) \in messages

Retry ==
  /\ attempt > 0
  /\ IsSafeToRetry
  /\ attempt < MaxAttempts
  /\ tokens >= RetryCost
  /\ attempt' = attempt + 1
  /\ tokens' = tokens - RetryCost
  /\ Send(Request(call, attempt + 1, isIdempotent))
  /\ UNCHANGED <<call, isIdempotent, executed>>

\* The call returns, with a response or with an error. Giving up is always
\* allowed, and does not stop the requests that are still in flight.
Finish ==
  /\ attempt > 0
  /\ attempt' = 0
  /\ UNCHANGED <<call, isIdempotent, tokens, executed, messages>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* The server. It does not recognise a retry: each attempt is a new        *)
(* request.                                                                *)
(***************************************************************************)
\* A request arrives at most once.
IsInFlight(m) ==
  /\ m \in Requests
  /\ Response("Ok", m.call, m.attempt) \notin messages
  /\ Response("Refused", m.call, m.attempt) \notin messages

Execute(m) ==
  /\ IsInFlight(m)
  /\ executed' = executed \cup {m}
  /\ Send(Response("Ok", m.call, m.attempt))
  /\ UNCHANGED <<call, isIdempotent, attempt, tokens>>

\* The server is overloaded, and says so without doing any work.
Refuse(m) ==
  /\ IsInFlight(m)
  /\ Send(Response("Refused", m.call, m.attempt))
  /\ UNCHANGED <<call, isIdempotent, attempt, tokens, executed>>

-----------------------------------------------------------------------------
Next ==
  \/ \E idempotent \in BOOLEAN : Call(idempotent)
  \/ Retry
  \/ Finish
  \/ \E m \in messages : Execute(m) \/ Refuse(m)

Spec == Init /\ [][Next]_vars

\* The client's timeout does fire, and it then retries or gives up. Nothing is
\* required of the server: it may be dead.
FairSpec == Spec /\ WF_vars(Retry \/ Finish)

-----------------------------------------------------------------------------
(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
\* Even if every attempt fails, there is at most one retry for every RetryCost
\* calls. MaxAttempts alone would let the load grow MaxAttempts times.
AmplificationInv ==
  LET retries == {m \in Requests : m.attempt > 1}
  IN  RetryCost * Cardinality(retries) <= call

\* A call that is not idempotent is executed at most once.
AtMostOnceInv ==
  \A m, n \in executed : m.call = n.call /\ ~m.isIdempotent => m = n

\* A call that has returned is not retried: the next attempt is of a new call.
ReturnedProp == [][attempt = 0 /\ attempt' > 0 => call' > call]_vars

\* Every call returns, because its retries are limited. ~> reads "leads to".
CallEndsProp == attempt > 0 ~> attempt = 0

\* Expected to fail: an idempotent call can be executed twice.
DebugNeverTwice == \A m, n \in executed : m.call = n.call => m = n

=============================================================================
