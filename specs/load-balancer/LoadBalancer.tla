---------------------------- MODULE LoadBalancer ----------------------------
(***************************************************************************)
(* Independent balancers share a pool of backends. Mitzenmacher, "The      *)
(* Power of Two Choices", 2001; Yanacek, "Implementing health checks",     *)
(* Amazon Builders' Library; Envoy's outlier detection and panic           *)
(* threshold.                                                              *)
(*                                                                         *)
(* A balancer may consider any backend healthy or unhealthy at any time:   *)
(* health checks are late or lost, fail everywhere at once, or pass while  *)
(* requests fail. So the safety properties hold whatever they report.      *)
(*                                                                         *)
(* Not modelled: load, and the counters behind health. A balancer routes   *)
(* to any candidate. BackendViews.tla has both.                            *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Balancer,
    Backend,
    Once,        \* requests that must not be retried
    Again,       \* idempotent requests
    MaxTries,    \* the most backends that are tried for one request
    MaxEjected,  \* the most backends that a balancer ejects at once
    MaxChange    \* bounds the membership changes of a backend

Request == Once \cup Again

VARIABLES
    via,      \* via[r]: the balancer that was asked, or "nobody"
    phase,    \* phase[r]: "new", "asked", "open" at its balancer, or "closed"
    tried,    \* tried[r]: the backends that its balancer has tried so far
    sent,     \* <<r, b>>: in flight to the backend
    working,  \* <<r, b>>: in the backend's queue
    done,     \* done[r]: how often it was executed
    told,     \* told[r]: the outcome that the client got
    change,   \* change[b]: odd when b is to leave, even when it serves
    heard,    \* heard[l][b]: the newest change of b that balancer l knows
    released, \* released[b]: the balancers that will send b nothing more
    gone,     \* the backends that have acknowledged their removal
    view      \* view[l][b]: "healthy", "failing" its checks, or "ejected"

requestVars == <<via, phase, tried, sent, working, done, told>>
removalVars == <<change, heard, released, gone>>
vars == <<requestVars, removalVars, view>>

TypeOK ==
    /\ via \in [Request -> Balancer \cup {"nobody"}]
    /\ phase \in [Request -> {"new", "asked", "open", "closed"}]
    /\ tried \in [Request -> SUBSET Backend]
    /\ sent \subseteq Request \X Backend
    /\ working \subseteq Request \X Backend
    /\ done \in [Request -> Nat]
    /\ told \in [Request -> {"nothing", "ok", "failed", "unknown"}]
    /\ change \in [Backend -> Nat]
    /\ heard \in [Balancer -> [Backend -> Nat]]
    /\ released \in [Backend -> SUBSET Balancer]
    /\ gone \subseteq Backend
    /\ view \in [Balancer -> [Backend -> {"healthy", "failing", "ejected"}]]

Init ==
    /\ via = [r \in Request |-> "nobody"]
    /\ phase = [r \in Request |-> "new"]
    /\ tried = [r \in Request |-> {}]
    /\ sent = {}
    /\ working = {}
    /\ done = [r \in Request |-> 0]
    /\ told = [r \in Request |-> "nothing"]
    /\ change = [b \in Backend |-> 0]
    /\ heard = [l \in Balancer |-> [b \in Backend |-> 0]]
    /\ released = [b \in Backend |-> {}]
    /\ gone = {}
    /\ view = [l \in Balancer |-> [b \in Backend |-> "healthy"]]

Leaves(n) == n % 2 = 1

Members(l) == {b \in Backend : ~Leaves(heard[l][b])}
Healthy(l) == {b \in Members(l) : view[l][b] = "healthy"}

\* Fail-open: if fewer than half seem healthy, either the checks are wrong, or
\* the rest would be overloaded.
Candidates(l) ==
    IF 2 * Cardinality(Healthy(l)) < Cardinality(Members(l))
    THEN Members(l)
    ELSE Healthy(l)

----------------------------------------------------------------------------
(***************************************************************************)
(* Requests.                                                               *)
(***************************************************************************)
Ask(r, l) ==
    /\ phase[r] = "new"
    /\ phase' = [phase EXCEPT ![r] = "asked"]
    /\ via' = [via EXCEPT ![r] = l]
    /\ UNCHANGED <<tried, sent, working, done, told, removalVars, view>>

\* The first attempt, or a retry after an error or a timeout.
Route(r, b) ==
    /\ phase[r] = "asked" \/ (phase[r] = "open" /\ r \in Again)
    /\ Cardinality(tried[r]) < MaxTries
    /\ b \in Candidates(via[r]) \ tried[r]
    /\ phase' = [phase EXCEPT ![r] = "open"]
    /\ tried' = [tried EXCEPT ![r] = @ \cup {b}]
    /\ sent' = sent \cup {<<r, b>>}
    /\ UNCHANGED <<via, working, done, told, removalVars, view>>

Accept(r, b) ==
    /\ <<r, b>> \in sent
    /\ sent' = sent \ {<<r, b>>}
    /\ working' = working \cup {<<r, b>>}
    /\ UNCHANGED <<via, phase, tried, done, told, removalVars, view>>

Finish(r, b) ==
    /\ <<r, b>> \in working
    /\ working' = working \ {<<r, b>>}
    /\ done' = [done EXCEPT ![r] = @ + 1]
    /\ UNCHANGED <<via, phase, tried, sent, told, removalVars, view>>

\* The request is lost, or the backend answers with an error.
Fail(r, b) ==
    /\ <<r, b>> \in sent
    /\ sent' = sent \ {<<r, b>>}
    /\ UNCHANGED <<via, phase, tried, working, done, told, removalVars, view>>

\* The balancer answers if a backend has, or if there is no other to try.  A
\* request that never reaches it is closed, too.
Close(r) ==
    /\ \/ phase[r] = "asked"
       \/ /\ phase[r] = "open"
          /\ \/ done[r] > 0 \/ r \in Once
             \/ Cardinality(tried[r]) = MaxTries
             \/ Candidates(via[r]) \subseteq tried[r]
    /\ phase' = [phase EXCEPT ![r] = "closed"]
    /\ tried' = [tried EXCEPT ![r] = {}]
    /\ UNCHANGED <<via, sent, working, done, told, removalVars, view>>

\* The answer arrives.  "unknown": none came in time.
Tell(r, answer) ==
    /\ phase[r] # "new"
    /\ told[r] = "nothing"
    /\ answer # "unknown" => phase[r] = "closed"
    /\ answer = "ok" => done[r] > 0
    /\ answer = "failed" =>
        /\ done[r] = 0
        /\ \A b \in Backend : <<r, b>> \notin sent \cup working
    /\ told' = [told EXCEPT ![r] = answer]
    /\ UNCHANGED <<via, phase, tried, sent, working, done, removalVars, view>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Draining: a backend announces that it leaves, and keeps serving until   *)
(* every balancer has acknowledged that.                                   *)
(***************************************************************************)
Leave(b) ==
    /\ ~Leaves(change[b])
    /\ change[b] < MaxChange
    /\ change' = [change EXCEPT ![b] = @ + 1]
    /\ UNCHANGED <<requestVars, heard, released, gone, view>>

\* From now on the balancer drains the backend, or uses it again.  It may miss
\* a return, and learn only of the next departure.
Hear(l, b, n) ==
    /\ n \in (heard[l][b] + 1)..change[b]
    /\ heard' = [heard EXCEPT ![l][b] = n]
    /\ view' = [view EXCEPT ![l][b] = "healthy"]
    /\ UNCHANGED <<requestVars, change, released, gone>>

\* The acknowledgement follows the balancer's last request on one connection.
Release(l, b) ==
    /\ Leaves(change[b])
    /\ heard[l][b] = change[b]
    /\ \A r \in Request : via[r] = l => <<r, b>> \notin sent
    /\ released' = [released EXCEPT ![b] = @ \cup {l}]
    /\ UNCHANGED <<requestVars, change, heard, gone, view>>

Remove(b) ==
    /\ Leaves(change[b])
    /\ released[b] = Balancer
    /\ \A r \in Request : <<r, b>> \notin working
    /\ gone' = gone \cup {b}
    /\ UNCHANGED <<requestVars, change, heard, released, view>>

ComeBack(b) ==
    /\ b \in gone
    /\ change[b] < MaxChange
    /\ change' = [change EXCEPT ![b] = @ + 1]
    /\ released' = [released EXCEPT ![b] = {}]
    /\ gone' = gone \ {b}
    /\ UNCHANGED <<requestVars, heard, view>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Health, as it is seen.                                                  *)
(***************************************************************************)
See(l, b, health) ==
    /\ view' = [view EXCEPT ![l][b] = health]
    /\ UNCHANGED <<requestVars, removalVars>>

TakeOut(l, b) ==
    /\ b \in Members(l)
    /\ view[l][b] = "healthy"
    /\ See(l, b, "failing")

TakeBack(l, b) ==
    /\ view[l][b] = "failing"
    /\ See(l, b, "healthy")

\* Outlier ejection: the backend passes its checks, but fails requests.
Eject(l, b) ==
    /\ b \in Members(l)
    /\ view[l][b] # "ejected"
    /\ Cardinality({c \in Backend : view[l][c] = "ejected"}) < MaxEjected
    /\ See(l, b, "ejected")

\* The ejection ends.  The backend's checks may have failed meanwhile.
Readmit(l, b) ==
    /\ view[l][b] = "ejected"
    /\ \E health \in {"healthy", "failing"} : See(l, b, health)

----------------------------------------------------------------------------
(***************************************************************************)
(* Crashes. A backend loses its queue and the acknowledgements. A balancer *)
(* loses its open requests, but not the membership.                        *)
(***************************************************************************)
CrashBackend(b) ==
    /\ sent' = {try \in sent : try[2] # b}
    /\ working' = {try \in working : try[2] # b}
    /\ released' = [released EXCEPT ![b] = IF b \in gone THEN @ ELSE {}]
    /\ UNCHANGED <<via, phase, tried, done, told, change, heard, gone, view>>

CrashBalancer(l) ==
    LET Lost == {r \in Request : via[r] = l}
    IN  /\ phase' = [r \in Request |->
                        IF r \in Lost THEN "closed" ELSE phase[r]]
        /\ tried' = [r \in Request |-> IF r \in Lost THEN {} ELSE tried[r]]
        /\ view' = [view EXCEPT ![l] = [b \in Backend |-> "healthy"]]
        /\ UNCHANGED <<via, sent, working, done, told, removalVars>>

----------------------------------------------------------------------------
Next ==
    \/ \E r \in Request :
        \/ Close(r)
        \/ \E l \in Balancer : Ask(r, l)
        \/ \E answer \in {"ok", "failed", "unknown"} : Tell(r, answer)
        \/ \E b \in Backend :
            Route(r, b) \/ Accept(r, b) \/ Finish(r, b) \/ Fail(r, b)
    \/ \E b \in Backend :
        Leave(b) \/ Remove(b) \/ ComeBack(b) \/ CrashBackend(b)
    \/ \E l \in Balancer, b \in Backend :
        \/ \E n \in 1..MaxChange : Hear(l, b, n)
        \/ Release(l, b)
        \/ TakeOut(l, b) \/ TakeBack(l, b) \/ Eject(l, b) \/ Readmit(l, b)
    \/ \E l \in Balancer : CrashBalancer(l)

Spec == Init /\ [][Next]_vars

=============================================================================
