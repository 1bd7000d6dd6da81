------------------------------ MODULE BurnRate ------------------------------
(***************************************************************************)
(* Multi-window, multi-burn-rate alerts: The Site Reliability Workbook,    *)
(* chapter 5. The SLO allows one request in OneIn to fail, which is the    *)
(* error budget. A rule fires when the budget burns too fast in both of    *)
(* its windows. The long window shows that the loss is significant, and    *)
(* the short window that it continues.                                     *)
(*                                                                         *)
(* A tick is one evaluation interval. Its sample has the requests that     *)
(* were counted in it, and says whether any host reported.                 *)
(*                                                                         *)
(* A page is repeated until it is acknowledged, so a lost page is one that *)
(* is received later.                                                      *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Sample,      \* the possible samples: [heard, requests, bad]
    Rule,        \* the rules: [burn, long, short], with windows in ticks
    OneIn,       \* the SLO: one request in OneIn may fail
    Least        \* the assumed minimum of requests per tick

ASSUME Least \in Nat \ {0} /\ \A r \in Rule : r.short \in 1..r.long

VARIABLES
    recent,      \* the samples of the longest window, newest first
    page         \* see Incident.tla

vars == <<recent, page>>

Longest ==
    CHOOSE n \in {r.long : r \in Rule} : \A r \in Rule : r.long <= n

TypeOK ==
    /\ \A i \in DOMAIN recent :
        recent[i].heard \in BOOLEAN /\ recent[i].bad <= recent[i].requests
    /\ Len(recent) <= Longest
    /\ page \in {"quiet", "rings", "read", "taken"}

Init ==
    /\ recent = <<>>
    /\ page = "quiet"

Min(a, b) == IF a < b THEN a ELSE b
Max(a, b) == IF a > b THEN a ELSE b

\* Sums over the last n ticks.
RECURSIVE Requests(_, _)
Requests(ticks, n) ==
    IF n = 0 \/ ticks = <<>> THEN 0
    ELSE Head(ticks).requests + Requests(Tail(ticks), n - 1)

RECURSIVE Bad(_, _)
Bad(ticks, n) ==
    IF n = 0 \/ ticks = <<>> THEN 0
    ELSE Head(ticks).bad + Bad(Tail(ticks), n - 1)

\* Low traffic is padded with good requests.
Traffic(ticks, n) == Max(Requests(ticks, n), Least * n)

Burns(ticks, n, burn) == OneIn * Bad(ticks, n) >= burn * Traffic(ticks, n)

Fires(ticks, r) ==
    Burns(ticks, r.long, r.burn) /\ Burns(ticks, r.short, r.burn)

\* No host has reported for a short window.
Silent(ticks, r) ==
    /\ Len(ticks) >= r.short
    /\ \A i \in 1..r.short : ~ticks[i].heard

Condition(ticks) == \E r \in Rule : Fires(ticks, r) \/ Silent(ticks, r)

\* Missing data never resolves an alert.
Resolves(ticks) == Head(ticks).heard

----------------------------------------------------------------------------
Tick(sample) ==
    LET ticks == <<sample>> \o recent
    IN  /\ recent' = SubSeq(ticks, 1, Min(Len(ticks), Longest))
        /\ page' = IF Condition(recent')
                   THEN IF page = "quiet" THEN "rings" ELSE page
                   ELSE IF Resolves(recent') THEN "quiet" ELSE page

\* An engineer receives the page.
Read ==
    /\ page = "rings"
    /\ page' = "read"
    /\ UNCHANGED recent

\* The collector receives an acknowledgement of this incident.
Take ==
    /\ page = "read"
    /\ page' = "taken"
    /\ UNCHANGED recent

\* A fault: the only pager that had received the page restarts.
Forget ==
    /\ page = "read"
    /\ page' = "rings"
    /\ UNCHANGED recent

Next == (\E sample \in Sample : Tick(sample)) \/ Read \/ Take \/ Forget

Spec == Init /\ [][Next]_vars

\* Pages are repeated, and an engineer who keeps receiving one responds.
FairSpec == Spec /\ WF_vars(Read) /\ SF_vars(Take)

----------------------------------------------------------------------------
\* The last n ticks have spent the rule's share of the error budget.
Spent(ticks, n, r) ==
    OneIn * Bad(ticks, n)
        >= r.burn * Max(Requests(ticks, r.long), Least * r.long)

\* Each of the last n ticks has reached the rule's burn rate.
IsSustained(n, r) ==
    \A i \in 1..n :
        OneIn * recent[i].bad >= r.burn * Max(recent[i].requests, Least)

\* A sustained burn pages when it has spent the rule's share of the budget.
FiresWithinInv ==
    \A r \in Rule : \A n \in 1..Min(Len(recent), r.long) :
        IsSustained(n, r) /\ Spent(recent, n, r) => page # "quiet"

\* The alert is resolved once the short windows have data and no errors.
ResolvesWithinInv ==
    (\A r \in Rule :
        /\ Len(recent) >= r.short
        /\ \A i \in 1..r.short : recent[i].heard /\ recent[i].bad = 0)
    => page = "quiet"

\* Only missing data, or a rule's whole share of the budget, starts a page.
NoPageWithoutBudgetThreatProp ==
    [][page = "quiet" /\ page' # "quiet" =>
        \/ \E r \in Rule : Spent(recent', r.long, r)
        \/ ~Head(recent').heard]_vars

\* A short window without data pages.
NoDataIsNotGoodInv ==
    \A r \in Rule :
        (Len(recent) >= r.short /\ \A i \in 1..r.short : ~recent[i].heard)
            => page # "quiet"

\* A gap in the data resolves no alert.
GapsEndNothingProp ==
    [][page # "quiet" /\ page' = "quiet" => Head(recent').heard]_vars

\* A page is repeated until it is acknowledged or resolved.
PagedUntilAckedProp == page = "rings" ~> page \in {"taken", "quiet"}

Incident == INSTANCE Incident WITH reason <- Condition(recent)
RefinesIncident == Incident!Spec

----------------------------------------------------------------------------
\* Expected to fail: a brief spike does not page.
DebugBlip == \A r \in Rule : Burns(recent, r.short, r.burn) => page # "quiet"

=============================================================================
