------------------------------- MODULE Circuit -------------------------------
\* A circuit breaker that opens at the first failure. After cooling down it
\* admits one trial request.
CONSTANT Client
VARIABLES circuit, inFlight

Init == circuit = "closed" /\ inFlight = {}

Admit(c) ==
  /\ c \notin inFlight
  /\ inFlight' = inFlight \cup {c}
  /\ \/ circuit = "closed" /\ UNCHANGED circuit
     \/ circuit = "ready" /\ circuit' = "trial"

Reject == circuit \in {"open", "trial"} /\ UNCHANGED <<circuit, inFlight>>

Finish(c) == c \in inFlight /\ inFlight' = inFlight \ {c}
Succeed(c) == Finish(c) /\ circuit' = IF circuit = "open" THEN "open" ELSE "closed"
Fail(c) == Finish(c) /\ circuit' = "open"
CoolDown == circuit = "open" /\ circuit' = "ready" /\ UNCHANGED inFlight

Next ==
  \/ \E c \in Client : Admit(c) \/ Succeed(c) \/ Fail(c)
  \/ Reject
  \/ CoolDown
=============================================================================
