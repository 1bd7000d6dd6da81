----------------------------- MODULE Deadlines -----------------------------
(***************************************************************************)
(* Deadline propagation for one call, from a client through fronts to a    *)
(* server. Clocks differ between machines, so a request carries the ticks  *)
(* that remain. That count stands still while the request is in flight, so *)
(* each service subtracts a round trip from it.                            *)
(*                                                                         *)
(* This is the worst case: the server is busy, and responses and           *)
(* cancellations are lost, so only timers end the call. The last front     *)
(* retries without a budget. Only Tick takes time.                         *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
    Depth,           \* service 1 is the client, and service Depth the server
    Timeouts,        \* the timeouts from which the client chooses
    AttemptTimeout,  \* the last front's timeout for one attempt
    MaxBackoff,      \* its longest backoff
    Work,            \* the server's service time
    MaxDelay         \* the longest delay of a message

ASSUME Depth >= 3

Last == Depth - 1
Unset == -1
NoRequest == [to |-> 0, left |-> 0, delay |-> 0]

VARIABLES
    now,         \* the ticks since the client called
    deadline,    \* the client's timeout, or Unset before its call
    request,     \* the request in flight, with its deadline and its age
    giveUp,      \* giveUp[i]: when the timer of service i fires, or Unset
    spare,       \* the ticks that the last front keeps for retries
    backingOff   \* whether its timer is a backoff, rather than a timeout

vars == <<now, deadline, request, giveUp, spare, backingOff>>

TypeOK ==
    /\ now \in Nat /\ spare \in Nat
    /\ deadline \in Timeouts \cup {Unset}
    /\ request \in [to : 0..Depth, left : Int, delay : 0..MaxDelay]
    /\ giveUp \in [1..Depth -> Nat \cup {Unset}]
    /\ backingOff \in BOOLEAN

Init ==
    /\ now = 0
    /\ deadline = Unset
    /\ request = NoRequest
    /\ giveUp = [i \in 1..Depth |-> Unset]
    /\ spare = 0
    /\ backingOff = FALSE

\* The timeout of an attempt. Only the last front keeps time for retries.
Attempt(i, left) ==
    IF i = Last /\ AttemptTimeout < left THEN AttemptTimeout ELSE left

\* The callee's deadline leaves time for the request and its response.
Propagated(timeout) == timeout - 2 * MaxDelay

HasTime(i, left) == Propagated(Attempt(i, left)) > 0

Send(i, left) ==
    LET timeout == Attempt(i, left)
    IN  /\ request' = [to |-> i + 1, left |-> Propagated(timeout), delay |-> 0]
        /\ giveUp' = [giveUp EXCEPT ![i] = now + timeout]
        /\ spare' = IF i = Last THEN left - timeout ELSE spare
        /\ backingOff' = FALSE
        /\ UNCHANGED now

----------------------------------------------------------------------------
Call(timeout) ==
    /\ deadline = Unset
    /\ deadline' = timeout
    /\ Send(1, timeout)

\* A front forwards the request with a shorter deadline.
Forward ==
    /\ request.to \in 2..Last
    /\ HasTime(request.to, request.left)
    /\ Send(request.to, request.left)
    /\ UNCHANGED deadline

\* The server queues the request for as long as it could still finish it.
Enqueue ==
    /\ request.to = Depth
    /\ request.left >= Work
    /\ request' = NoRequest
    /\ giveUp' = [giveUp EXCEPT ![Depth] = now + request.left - Work]
    /\ UNCHANGED <<now, deadline, spare, backingOff>>

\* Too little time remains to begin.
Refuse ==
    /\ request # NoRequest
    /\ IF request.to = Depth THEN request.left < Work
       ELSE ~HasTime(request.to, request.left)
    /\ request' = NoRequest
    /\ UNCHANGED <<now, deadline, giveUp, spare, backingOff>>

\* An attempt times out. The backoff is subtracted from the deadline too.
BackOff(ticks) ==
    /\ giveUp[Last] = now /\ ~backingOff
    /\ HasTime(Last, spare - ticks)
    /\ giveUp' = [giveUp EXCEPT ![Last] = now + ticks]
    /\ spare' = spare - ticks
    /\ backingOff' = TRUE
    /\ UNCHANGED <<now, deadline, request>>

Retry ==
    /\ giveUp[Last] = now /\ backingOff
    /\ Send(Last, spare)
    /\ UNCHANGED deadline

\* The timer of service i fires, and the service drops the call.
Expire(i) ==
    /\ giveUp[i] = now
    /\ i = Last => ~backingOff /\ ~HasTime(Last, spare - MaxBackoff)
    /\ giveUp' = [giveUp EXCEPT ![i] = Unset]
    /\ spare' = IF i = Last THEN 0 ELSE spare
    /\ UNCHANGED <<now, deadline, request, backingOff>>

\* Time does not pass a timer that is due, or a message that must arrive.
Tick ==
    /\ \E i \in 1..Depth : giveUp[i] # Unset
    /\ \A i \in 1..Depth : giveUp[i] # now
    /\ request # NoRequest => request.delay < MaxDelay
    /\ now' = now + 1
    /\ request' = IF request = NoRequest THEN request
                  ELSE [request EXCEPT !.delay = @ + 1]
    /\ UNCHANGED <<deadline, giveUp, spare, backingOff>>

Next ==
    \/ \E timeout \in Timeouts : Call(timeout)
    \/ Forward \/ Enqueue \/ Refuse \/ Retry \/ Tick
    \/ \E ticks \in 0..MaxBackoff : BackOff(ticks)
    \/ \E i \in 1..Depth : Expire(i)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* The latest time at which service i responds.
End(i) ==
    giveUp[i] + (IF i = Depth THEN Work ELSE IF i = Last THEN spare ELSE 0)

\* No service works on the call after the client's deadline.
NoWorkAfterDeadlineInv ==
    \A i \in 1..Depth : giveUp[i] # Unset => End(i) <= deadline

\* Even the latest response of a service arrives before its caller's timeout.
\* So a refusal tells the caller for certain that nothing was executed.
HeardInTimeInv ==
    \A i \in 2..Depth :
        giveUp[i] # Unset => End(i) + MaxDelay <= giveUp[i - 1]

=============================================================================
