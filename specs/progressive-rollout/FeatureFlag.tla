---------------------------- MODULE FeatureFlag ----------------------------
(***************************************************************************)
(* A feature flag turns a deployed feature on for a growing percentage of  *)
(* the users. If the feature misbehaves, a kill switch turns it off for    *)
(* all. Hodgson, "Feature Toggles", 2017.                                  *)
(*                                                                         *)
(* Two independent flag services ("boards") hold the percentage and the    *)
(* kill switch. Their values only grow, so a host keeps the larger of two, *)
(* whichever arrives first.                                                *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Host, User,
    Buckets,    \* the number of buckets into which users are hashed
    Bucket      \* of each user, the number of its bucket, from 0 on

Board == {"share", "switch"}
Most(b) == IF b = "switch" THEN 1 ELSE Buckets

VARIABLES
    stands,     \* the value of each service
    knows,      \* each host's copy of these values
    open,       \* each host's requests in progress, by user
    seen        \* the pages that each user was sent

vars == <<stands, knows, open, seen>>

\* The evaluation of the flag, with the version that it used.
Decision(u, h) ==
    [from |-> knows[h],
     shown |-> Bucket[u] < knows[h]["share"] /\ knows[h]["switch"] = 0]

Nothing == [shown |-> "nothing"]

TypeOK ==
    /\ \A b \in Board : stands[b] \in 0..Most(b)
    /\ \A h \in Host, b \in Board : knows[h][b] \in 0..stands[b]
    /\ \A h \in Host, u \in User :
        open[h][u] # Nothing => open[h][u].shown \in BOOLEAN

Init ==
    /\ stands = [b \in Board |-> 0]
    /\ knows = [h \in Host |-> [b \in Board |-> 0]]
    /\ open = [h \in Host |-> [u \in User |-> Nothing]]
    /\ seen = [u \in User |-> {}]

----------------------------------------------------------------------------
Raise(b, value) ==
    /\ value \in (stands[b] + 1)..Most(b)
    /\ stands' = [stands EXCEPT ![b] = value]
    /\ UNCHANGED <<knows, open, seen>>

\* A delayed message may carry an older value.
Learn(h, b, value) ==
    /\ value \in (knows[h][b] + 1)..stands[b]
    /\ knows' = [knows EXCEPT ![h][b] = value]
    /\ UNCHANGED <<stands, open, seen>>

\* A request evaluates the flag when it starts. The flag may change before the
\* page's body is rendered. A retry starts the request again.
Begin(u, h) ==
    /\ open' = [open EXCEPT ![h][u] = Decision(u, h)]
    /\ UNCHANGED <<stands, knows, seen>>

Body(u, h) == open[h][u]

Finish(u, h) ==
    /\ open[h][u] # Nothing
    /\ seen' = [seen EXCEPT
         ![u] = @ \cup {[head |-> open[h][u], body |-> Body(u, h)]}]
    /\ open' = [open EXCEPT ![h][u] = Nothing]
    /\ UNCHANGED <<stands, knows>>

\* The client has moved on to a request that does not use this flag.
Abandon(u, h) ==
    /\ open[h][u] # Nothing
    /\ open' = [open EXCEPT ![h][u] = Nothing]
    /\ UNCHANGED <<stands, knows, seen>>

\* A restart loses the requests in progress. The flags are durable.
Start(h) ==
    /\ open' = [open EXCEPT ![h] = [u \in User |-> Nothing]]
    /\ UNCHANGED <<stands, knows, seen>>

Next ==
    \/ \E b \in Board : \E value \in 1..Most(b) :
        \/ Raise(b, value)
        \/ \E h \in Host : Learn(h, b, value)
    \/ \E h \in Host :
        \/ Start(h)
        \/ \E u \in User : Begin(u, h) \/ Finish(u, h) \/ Abandon(u, h)

Spec == Init /\ [][Next]_vars

\* The percentage service may stay down for ever.
SwitchFairness == \A h \in Host : WF_vars(Learn(h, "switch", 1))

FairSpec == Spec /\ SwitchFairness

----------------------------------------------------------------------------
Heads == UNION {{[user |-> u, head |-> page.head] : page \in seen[u]} :
                u \in User}

\* A flag's version gives a user one variant, and a larger percentage only adds
\* users.
StickyExposureInv ==
    \A one, other \in Heads :
        /\ one.user = other.user
        /\ one.head.from["switch"] = other.head.from["switch"]
        /\ one.head.from["share"] <= other.head.from["share"]
        /\ one.head.shown
        => other.head.shown

NoMixedDecisionInOneRequestInv ==
    \A u \in User : \A page \in seen[u] : page.head = page.body

\* The kill switch works even while the percentage service is down.
KillSwitchWorksProp ==
    stands["switch"] = 1 ~> \A u \in User, h \in Host : ~Decision(u, h).shown

=============================================================================
