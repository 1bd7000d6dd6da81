---- MODULE Calls ----
\* The calls of the application. A client has one open call at a time.
EXTENDS Network

Client == {"alice", "bob"}

VARIABLE calls  \* a sequence, in the order in which the calls began

CallsWith(status) == {i \in DOMAIN calls : calls[i].status = status}
OpenCallsOf(c) == {i \in CallsWith("open") : calls[i].client = c}
OpenCallOf(c) == CHOOSE i \in OpenCallsOf(c) : TRUE

IsWaiting(c) == OpenCallsOf(c) # {}
OperationOf(c) == calls[OpenCallOf(c)].operation

\* An action has one of the following three, or else UNCHANGED calls.

\* `after` has the calls that were answered before this one began.
Begin(c, operation) ==
  /\ ~IsWaiting(c)
  /\ calls' = Append(calls, [client |-> c, operation |-> operation,
                             status |-> "open", result |-> None,
                             after |-> CallsWith("answered")])

Answer(c, result) ==
  /\ IsWaiting(c)
  /\ calls' = [calls EXCEPT ![OpenCallOf(c)].status = "answered",
                            ![OpenCallOf(c)].result = result]

\* A crash of the client ends its call without an answer.
Abandon(c) ==
  /\ IsWaiting(c)
  /\ calls' = [calls EXCEPT ![OpenCallOf(c)].status = "abandoned"]
====
