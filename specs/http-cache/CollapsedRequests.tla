------------------------- MODULE CollapsedRequests -------------------------
(***************************************************************************)
(* The requests that wait in a proxy, and what becomes of them when their  *)
(* upstream request, the fetch, ends. If it fails, stale-if-error serves   *)
(* all that it covers (RFC 5861, section 4). The others are not collapsed  *)
(* again, so each is answered before its client times out.                 *)
(*                                                                         *)
(* Not modelled: pages, variants and ages, which decide whether a stored   *)
(* response covers a request. HttpCache.tla has them. The delay between    *)
(* client and proxy is left out too.                                       *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
    Request,
    Timeout,        \* the proxy's timeout of a fetch
    ClientTimeout   \* a client's timeout of its request

VARIABLES
    fetches,   \* each with the `first' request, and the `collapsed' ones
    covered,   \* the waiting requests that a stored response could answer
    waited     \* waited[r]: the most time that r has spent on earlier fetches

vars == <<fetches, covered, waited>>

Members(fetch) == {fetch.first} \cup fetch.collapsed
Waiting == DOMAIN waited

TypeOK ==
    /\ Waiting = UNION {Members(fetch) : fetch \in fetches}
    /\ Waiting \subseteq Request
    /\ covered \subseteq Waiting
    /\ \A r \in Waiting : waited[r] \in Nat

Init == fetches = {} /\ covered = {} /\ waited = [r \in {} |-> 0]

----------------------------------------------------------------------------
Alone(r) == [first |-> r, collapsed |-> {}]

Arrive(r) ==
    /\ r \notin Waiting
    /\ waited' = [s \in Waiting \cup {r} |-> IF s = r THEN 0 ELSE waited[s]]
    /\ UNCHANGED covered

Forward(r) == Arrive(r) /\ fetches' = fetches \cup {Alone(r)}

Join(r, fetch) ==
    /\ Arrive(r)
    /\ fetches' = (fetches \ {fetch}) \cup
         {[fetch EXCEPT !.collapsed = @ \cup {r}]}

\* A response is stored, expires, or is removed.
Cover(requests) == covered' = requests /\ UNCHANGED <<fetches, waited>>

Refetch(requests) == {Alone(r) : r \in requests}

\* The first request gets a response in any case, and `served' get stored ones.
End(fetch, served) ==
    LET again == fetch.collapsed \ served
        rest == (Waiting \ Members(fetch)) \cup again
    IN  /\ fetches' = (fetches \ {fetch}) \cup Refetch(again)
        /\ covered' = covered \cap rest
        /\ waited' = [r \in rest |->
             IF r \in again THEN waited[r] + Timeout ELSE waited[r]]

\* Without an error, stale-if-error alone does not serve a request.
Succeed(fetch) ==
    \E served \in SUBSET (fetch.collapsed \cap covered) : End(fetch, served)

ServedOnError(fetch) == fetch.collapsed \cap covered

\* A timeout, or a 5xx response.
Fail(fetch) == End(fetch, ServedOnError(fetch))

Crash == fetches' = {} /\ covered' = {} /\ waited' = [r \in {} |-> 0]

Next ==
    \/ \E r \in Request : Forward(r) \/ \E fetch \in fetches : Join(r, fetch)
    \/ \E fetch \in fetches : Succeed(fetch) \/ Fail(fetch)
    \/ \E requests \in SUBSET Waiting : Cover(requests)
    \/ Crash

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* The fetch of a request ends while its client still waits.
AnsweredInTimeInv == \A r \in Waiting : waited[r] + Timeout < ClientTimeout

\* A request that the store can answer does not outlast a failure of its fetch.
StaleIfErrorProp ==
    [][\A fetch \in fetches :
         Fail(fetch) => Members(fetch) \cap covered \cap Waiting' = {}]_vars

============================================================================
