------------------------ MODULE MCTextbookRetryCalls ------------------------
(***************************************************************************)
(* The guarantee of TextbookRetry, by the calls that the application       *)
(* makes. It does not trust the numbers that the client gives its calls    *)
(* and attempts.                                                           *)
(***************************************************************************)
EXTENDS MCTextbookRetry, Sequences

\* For each call: whether it is idempotent, and the requests sent during it.
VARIABLE calls

Added == Requests' \ Requests

CallNext ==
  \/ \E idempotent \in BOOLEAN :
       /\ Len(calls) < MaxCalls /\ Call(idempotent)
       /\ calls' = Append(calls, [idempotent |-> idempotent, sent |-> Added])
  \/ /\ Retry \/ Finish
     /\ calls' = [calls EXCEPT ![Len(calls)].sent = @ \cup Added]
  \/ \E m \in messages : (Execute(m) \/ Refuse(m)) /\ UNCHANGED calls

CallSpec == Init /\ calls = <<>> /\ [][CallNext]_<<vars, calls>>

\* The server gets a request for each call, and one more for RetryCost calls.
BoundedLoadInv ==
  /\ \A n \in DOMAIN calls : calls[n].sent # {}
  /\ RetryCost * (Cardinality(Requests) - Len(calls)) <= Len(calls)

\* A call that is not idempotent is executed at most once.
ExecutedOnceInv ==
  \A n \in DOMAIN calls :
    ~calls[n].idempotent => Cardinality(calls[n].sent \cap executed) <= 1

\* A faulty definition: a retry is free, and is sent as a new call.
RetryAsNewCall ==
  /\ attempt > 0 /\ attempt < MaxAttempts
  /\ call' = call + 1
  /\ attempt' = attempt + 1
  /\ Send(Request(call + 1, 1, isIdempotent))
  /\ UNCHANGED <<isIdempotent, tokens, executed>>
=============================================================================
