--------------------------- MODULE BackendViews ----------------------------
(***************************************************************************)
(* One balancer's view of its backends: the counters of active health      *)
(* checks and of outlier ejection, slow start, and the choice of a         *)
(* backend. LoadBalancer.tla leaves all of these open.                     *)
(*                                                                         *)
(* Not modelled: time, and the requests themselves.                        *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Backend,
    Heavy,          \* the backends of weight 3; the others have weight 1
    MissesMax,      \* the missed checks that make a backend unhealthy
    ErrorsMax,      \* the consecutive errors that eject it
    MaxEjected,     \* the most backends that are ejected at once
    EjectionsMax,   \* the longest ejection, as a multiple of the first
    ColdMax,        \* the penalty with which slow start begins
    Choices,        \* the size of the random sample
    MaxLoad         \* bounds the reported loads

VARIABLES
    view,     \* view[b]: the counters of backend b
    strayed   \* history: has a sticky session left a healthy backend?

vars == <<view, strayed>>

\* `misses` includes the outstanding check, and `errors` saturates.
View == [member : BOOLEAN, misses : 0..MissesMax + 1, errors : 0..ErrorsMax,
         ejected : BOOLEAN, ejections : 0..EjectionsMax,
         cold : 0..ColdMax, load : Nat]

TypeOK == (\A b \in Backend : view[b] \in View) /\ strayed \in BOOLEAN

Fresh(member) == [member |-> member, misses |-> 0, errors |-> 0,
                  ejected |-> FALSE, ejections |-> 0, cold |-> 0, load |-> 0]

\* A balancer begins with a round of health checks.
Init ==
    /\ view = [b \in Backend |-> [Fresh(TRUE) EXCEPT !.misses = 1]]
    /\ strayed = FALSE

Min(a, b) == IF a < b THEN a ELSE b
Set(b, new) == view' = [view EXCEPT ![b] = new] /\ UNCHANGED strayed

Members == {b \in Backend : view[b].member}
Ejected == {b \in Backend : view[b].ejected}
Healthy == {b \in Members \ Ejected : view[b].misses <= MissesMax}
Candidates ==
    IF 2 * Cardinality(Healthy) < Cardinality(Members) THEN Members
    ELSE Healthy

----------------------------------------------------------------------------
Cost(b) == (view[b].load + view[b].cold) * IF b \in Heavy THEN 1 ELSE 3

\* The best of a sample is at least as good as the sample's other members.
CanWin(b, among) ==
    Cardinality({c \in among : Cost(c) >= Cost(b)})
        >= Min(Choices, Cardinality(among))

Sticks(sticky, among) == sticky \in among

Route(b, tried, sticky) ==
    LET among == Candidates \ tried
    IN  /\ b \in among
        /\ IF Sticks(sticky, among) THEN b = sticky ELSE CanWin(b, among)
        /\ view' = [view EXCEPT ![b].load = @ + 1]
        /\ strayed' = (strayed \/ (sticky \in Healthy \ tried /\ b # sticky))

\* Each ejection without a success in between lasts longer.
Judged(new) ==
    IF /\ new.errors = ErrorsMax
       /\ new.member /\ ~new.ejected
       /\ Cardinality(Ejected) < MaxEjected
    THEN [new EXCEPT !.ejected = TRUE, !.ejections = Min(@ + 1, EjectionsMax)]
    ELSE new

WithError(old) == [old EXCEPT !.errors = Min(@ + 1, ErrorsMax)]

\* A full queue is not an error, and not a success either.
Learn(b, result, load) ==
    LET old == [view[b] EXCEPT !.load = load]
    IN  Set(b, CASE result = "failed" -> Judged(WithError(old))
                 [] result = "full" -> Judged(old)
                 [] OTHER -> [old EXCEPT !.errors = 0, !.ejections = 0])

TimeOut(b) == Set(b, Judged(WithError(view[b])))

Readmit(b) ==
    /\ view[b].ejected
    /\ Set(b, [view[b] EXCEPT !.ejected = FALSE, !.errors = 0,
                              !.cold = ColdMax])

\* A round of health checks, for members only.
TakeOut ==
    /\ view' = [b \in Backend |->
                  IF b \in Members
                  THEN [view[b] EXCEPT !.misses = Min(@, MissesMax) + 1]
                  ELSE view[b]]
    /\ UNCHANGED strayed

TakeBack(b, load) ==
    /\ b \in Members
    /\ Set(b, [view[b] EXCEPT
                 !.misses = 0, !.load = load,
                 !.cold = IF view[b].misses > MissesMax THEN ColdMax
                          ELSE IF @ = 0 THEN 0 ELSE @ - 1])

Hear(b, member) == Set(b, [Fresh(member) EXCEPT !.cold = ColdMax])

Crash ==
    /\ view' = [b \in Backend |-> Fresh(view[b].member)]
    /\ UNCHANGED strayed

Next ==
    \/ TakeOut \/ Crash
    \/ \E b \in Backend :
        \/ TimeOut(b) \/ Readmit(b)
        \/ \E member \in BOOLEAN : Hear(b, member)
        \/ \E load \in 0..MaxLoad :
            \/ TakeBack(b, load)
            \/ \E result \in {"done", "failed", "full"} : Learn(b, result, load)
        \/ \E tried \in SUBSET Backend, sticky \in Backend \cup {"none"} :
            Route(b, tried, sticky)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* A sticky session stays at its backend while that is healthy.
StickyUntilUnhealthyInv == ~strayed

\* Only a member is ejected, and only within the budget.
EjectedMembersInv ==
    Ejected \subseteq Members /\ Cardinality(Ejected) <= MaxEjected

============================================================================
