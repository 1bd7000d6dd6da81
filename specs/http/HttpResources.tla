--------------------------- MODULE HttpResources ---------------------------
(***************************************************************************)
(* The guarantee to callers, whatever happens to connections: a resource   *)
(* is a register with compare-and-set.  A request changes it at most       *)
(* once, and its outcome is either true or "unknown".  GET stands for HEAD *)
(* too.  The contents are not modelled; `log' determines them.             *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Client, Path,
    HasLifecycle  \* FALSE: every resource exists from the start

VARIABLES
    requests,   \* all requests of callers, in order
    log         \* the requests that have changed a resource, in order

vars == <<requests, log>>

\* The precondition `match' of a PUT or DELETE is a version, for If-Match with
\* that ETag, or one of these.  A POST has 0, for no precondition, or Other.
IfExists == -1   \* If-Match: *
IfAbsent == -2   \* If-None-Match: *
Other    == -3   \* a date or a list of ETags, which is not evaluated here

Request == [client : Client, method : {"GET", "PUT", "POST", "DELETE"},
            path : Path, match : Int,
            answer : {"none", "done", "refused", "unknown"}]

Changes(path) == {i \in DOMAIN log : requests[log[i]].path = path}

\* The strong ETag of a resource is the number of its changes.
Version(path) == Cardinality(Changes(path))

Exists(path) ==
    IF Changes(path) = {} THEN ~HasLifecycle ELSE
    \E i \in Changes(path) :
        requests[log[i]].method # "DELETE" /\ \A j \in Changes(path) : j <= i

\* Whether a write succeeds now.
Outcomes(n) ==
    LET r == requests[n]
    IN  CASE r.method = "DELETE" /\ ~Exists(r.path) -> {FALSE}
          [] r.match = Other -> BOOLEAN
          [] r.method = "POST" -> {TRUE}
          [] r.match = IfExists -> {Exists(r.path)}
          [] r.match = IfAbsent -> {~Exists(r.path)}
          [] OTHER -> {Exists(r.path) /\ r.match = Version(r.path)}

IsApplied(n) == \E i \in DOMAIN log : log[i] = n

Init == requests = <<>> /\ log = <<>>

Ask ==
    /\ Len(requests') = Len(requests) + 1
    /\ SubSeq(requests', 1, Len(requests)) = requests
    /\ requests'[Len(requests')] \in Request
    /\ requests'[Len(requests')].answer = "none"
    /\ UNCHANGED log

Apply(n) ==
    /\ requests[n].method # "GET"
    /\ requests[n].answer # "refused"
    /\ ~IsApplied(n)
    /\ TRUE \in Outcomes(n)
    /\ log' = Append(log, n)
    /\ UNCHANGED requests

Complete(n, answer) ==
    /\ requests[n].answer = "none"
    /\ answer = "done" => requests[n].method = "GET" \/ IsApplied(n)
    /\ answer = "refused" => ~IsApplied(n)
    /\ requests' = [requests EXCEPT ![n].answer = answer]
    /\ UNCHANGED log

Next ==
    \/ Ask
    \/ \E n \in DOMAIN requests :
        \/ Apply(n)
        \/ \E answer \in {"done", "refused", "unknown"} : Complete(n, answer)

Spec == Init /\ [][Next]_vars

============================================================================
