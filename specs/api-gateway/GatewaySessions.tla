-------------------------- MODULE GatewaySessions --------------------------
(***************************************************************************)
(* Sessions and tokens behind an API gateway: refresh with rotation (RFC   *)
(* 9700), revocation, introspection (RFC 7662), and rotation of the keys   *)
(* that sign JWTs.  Each grant is an access token with its refresh token.  *)
(*                                                                         *)
(* Anyone may present any token that was issued, so theft needs no action. *)
(* Views stay in their set, and may arrive late or never.  Presenting an   *)
(* access token changes nothing: `accepted' says what would be accepted.   *)
(* Users are not modelled, because sessions do not interact.               *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Gateway, Auth,
    Kind,         \* "signed", "opaque", or both
    Ttl, Life,    \* the lifetimes of an access token and of a session
    Lag,          \* the greatest age of a view that a gateway uses
    MaxSkew,      \* how far a clock may be from the true time
    Capacity,     \* the size of the server's tables
    Duration,     \* the steps in which time passes
    MaxTime, MaxSession, MaxSerial, MaxKey,
    None

ASSUME Kind \subseteq {"signed", "opaque"} /\ Ttl >= 1 /\ Lag >= 1

VARIABLES
    now,          \* the true time
    skew,         \* the error of each node's clock
    server,       \* the durable state of the authorization server
    issued,       \* the grants sent to clients
    views,        \* the views sent to gateways
    view,         \* the view that each gateway has, or None
    accepted      \* what each node would accept; a function of the others

vars == <<now, skew, server, issued, views, view, accepted>>

Node == Gateway \cup {Auth}
Max(a, b) == IF a > b THEN a ELSE b
Min(a, b) == IF a < b THEN a ELSE b
Clock(n) == Max(0, now + skew[n])

\* The server's time never goes back behind its last record, so it may lead
\* the clock.  Lifetimes count on the clock, and end `lead' later in Time.
Time == Max(server.time, Clock(Auth))

\* An entry is needed until the last token from before it has expired.
KeepsRevocation(r) == Time < r.at + Ttl
KeepsKey(k) == Time < k.at + Ttl

\* The server's state without the entries that have ended.
Present ==
    [server EXCEPT !.time = Time,
                   !.sessions = {s \in @ : Time < s.ends},
                   !.revoked = {r \in @ : KeepsRevocation(r)},
                   !.retired = {k \in @ : KeepsKey(k)}]

CurrentView ==
    [at |-> Time, keys |-> {k.id : k \in Present.retired} \cup {server.key},
     revoked |-> {r.id : r \in Present.revoked}]

(***************************************************************************)
(* Verification.  An attacker can put any of these signatures on a token;  *)
(* "HS256" is an HMAC whose secret is the public key.                      *)
(***************************************************************************)
Signature == {"genuine", "none", "HS256", "own key"}
Verifies(signature) == signature = "genuine"

IsFresh(g) == view[g] # None /\ now < view[g].until
IsUnexpired(g, t) == Clock(g) < t.expires /\ view[g].at < t.expires + t.lead

GatewayAccepts(g, t) ==
    /\ t.kind = "signed"
    /\ IsFresh(g)
    /\ t.key \in view[g].keys
    /\ IsUnexpired(g, t)
    /\ t.session \notin view[g].revoked

IsOpen(t) == \E s \in server.sessions : s.id = t.session
Introspects(t) ==
    /\ t.kind = "opaque" /\ Clock(Auth) < t.expires
    /\ \E s \in Present.sessions : s.id = t.session

Accepted ==
    [n \in Node |->
        IF n = Auth THEN {t \in issued : Introspects(t)} \X {"genuine"}
        ELSE {t \in issued : GatewayAccepts(n, t)}
                 \X {s \in Signature : Verifies(s)}]

TypeOK ==
    /\ now \in 0..MaxTime /\ \A n \in Node : skew[n] \in (-MaxSkew)..MaxSkew
    /\ \A t \in issued :
          t.kind \in Kind /\ t.session \in 1..server.opened
    /\ Cardinality(server.sessions) + Cardinality(server.revoked) <= Capacity

Init ==
    /\ now = 0 /\ skew = [n \in Node |-> 0]
    /\ server = [time |-> 0, opened |-> 0, key |-> 1,
                 sessions |-> {}, revoked |-> {}, retired |-> {}]
    /\ issued = {} /\ views = {} /\ view = [g \in Gateway |-> None]
    /\ accepted = [n \in Node |-> {}]

(***************************************************************************)
(* The authorization server                                                *)
(***************************************************************************)
\* A crash may come between a record and its response.
Sent(grants) == SUBSET grants

Commit(next, grants) ==
    /\ server' = next
    /\ \E S \in Sent(grants) : issued' = issued \cup S
    /\ UNCHANGED <<now, skew, views, view>>
    /\ accepted' = Accepted'

Expiry(s) == Min(Clock(Auth) + Ttl, s.ends - s.lead)

Grant(s) ==
    Commit([Present EXCEPT !.opened = Max(@, s.id),
                           !.sessions = {x \in @ : x.id # s.id} \cup {s}],
           {[session |-> s.id, serial |-> s.serial, kind |-> s.kind,
             key |-> IF s.kind = "signed" THEN server.key ELSE 0,
             expires |-> Expiry(s),
             lead |-> IF s.kind = "opaque" THEN 0
                      ELSE Min(Time + Ttl, s.ends) - Expiry(s)]})

End(s) ==
    Commit([Present EXCEPT !.sessions = @ \ {s},
                           !.revoked = @ \cup {[id |-> s.id, at |-> Time]}],
           {})

Login(kind) ==
    /\ server.opened < MaxSession
    /\ Cardinality(Present.sessions) + Cardinality(Present.revoked) < Capacity
    /\ Grant([id |-> server.opened + 1, kind |-> kind, serial |-> 1,
              ends |-> Time + Life, lead |-> Time - Clock(Auth)])

IsReused(s, t) == t.serial # s.serial

Refresh(t) ==
    \E s \in Present.sessions :
        /\ s.id = t.session
        /\ IF IsReused(s, t) THEN End(s)
           ELSE /\ s.serial < MaxSerial /\ Clock(Auth) < s.ends - s.lead
                /\ Grant([s EXCEPT !.serial = @ + 1])

Revoke(t) ==
    /\ t \in issued
    /\ LET own == {s \in Present.sessions : s.id = t.session}
       IN IF own = {} THEN Commit(Present, {}) ELSE \E s \in own : End(s)

RotateKey ==
    /\ server.key < MaxKey
    /\ Commit([Present EXCEPT
                  !.key = @ + 1,
                  !.retired = @ \cup {[id |-> server.key, at |-> Time]}], {})

PublishView ==
    /\ views' = views \cup {CurrentView}
    /\ UNCHANGED <<now, skew, server, issued, view, accepted>>

(***************************************************************************)
(* Gateways and clocks                                                     *)
(***************************************************************************)
SetView(g, v) ==
    /\ view' = [view EXCEPT ![g] = v]
    /\ UNCHANGED <<now, skew, server, issued, views>>
    /\ accepted' = Accepted'

\* The wall clocks give the age of a view at its arrival.  From then on it
\* ages on the monotonic clock, which does not jump.
Aged(v, age) == [at |-> v.at, keys |-> v.keys, revoked |-> v.revoked,
                 until |-> now + Lag - Max(0, age)]

ReceiveView(g, v) ==
    LET new == Aged(v, Clock(g) - v.at) IN new # view[g] /\ SetView(g, new)

ViewAfterCrash == None
CrashGateway(g) == view[g] # None /\ SetView(g, ViewAfterCrash)

Elapse(ticks) ==
    /\ now + ticks <= MaxTime /\ now' = now + ticks
    /\ UNCHANGED <<skew, server, issued, views, view>>
    /\ accepted' = Accepted'

Jump(n, offset) ==
    /\ skew' = [skew EXCEPT ![n] = offset]
    /\ UNCHANGED <<now, server, issued, views, view>>
    /\ accepted' = Accepted'

Next ==
    \/ \E kind \in Kind : Login(kind)
    \/ \E t \in issued : Refresh(t) \/ Revoke(t)
    \/ RotateKey \/ PublishView
    \/ \E g \in Gateway, v \in views : ReceiveView(g, v)
    \/ \E ticks \in Duration : Elapse(ticks)
    \/ \E g \in Gateway : CrashGateway(g)
    \/ \E n \in Node, offset \in (-MaxSkew)..MaxSkew : Jump(n, offset)

Spec == Init /\ [][Next]_vars

Valid == {t \in issued : t.kind = "signed" /\ now < t.expires /\ IsOpen(t)}
Refuses(g) == \E t \in Valid : <<t, "genuine">> \notin accepted[g]

\* A gateway that cannot verify a valid token gets the current view.
Fairness ==
    \A g \in Gateway :
        /\ WF_vars(Refuses(g) /\ PublishView)
        /\ WF_vars(Refuses(g) /\ CurrentView \in views
                              /\ ReceiveView(g, CurrentView))

FairSpec == Spec /\ Fairness

(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
Tokens(n) == {pair[1] : pair \in accepted[n]}

\* Only the server's own signature is accepted, whatever the header says.
NoForgeInv == \A n \in Node : \A pair \in accepted[n] : pair[2] = "genuine"

\* An expired token is refused.
ExpiredRefusedInv ==
    \A n \in Node : \A t \in Tokens(n) : now < t.expires + MaxSkew

\* A revoked opaque token is refused at once, and a signed one within Lag.
\* The server forgets a session only after its tokens have expired.
RevokedWithinInv ==
    /\ \A t \in Tokens(Auth) : IsOpen(t)
    /\ \A g \in Gateway : \A t \in Tokens(g) :
          \/ IsOpen(t) \/ t.expires <= server.time
          \/ \E r \in server.revoked :
                r.id = t.session /\ Clock(g) < r.at + Lag + 2 * MaxSkew

\* A key is published for as long as a token that it signed is unexpired.
KeyOverlapInv ==
    \A t \in issued :
        t.kind = "signed" /\ Time < t.expires + t.lead
            => t.key \in CurrentView.keys

\* The second use of a refresh token ends the session.
RefreshReuseKillsFamilyProp ==
    [][\A t \in issued :
          (\E u \in issued : u.session = t.session /\ u.serial > t.serial)
              /\ Refresh(t) => ~IsOpen(t)']_vars

\* Every gateway comes to accept the valid tokens, also after a rotation.
ValidTokenAcceptedProp == \A g \in Gateway : []<>(~Refuses(g))

\* With exact clocks: until when each token may be accepted.
Until(t) ==
    IF IsOpen(t) THEN t.expires
    ELSE IF t.kind = "opaque" \/ \A r \in server.revoked : r.id # t.session
    THEN 0
    ELSE Min(t.expires,
             (CHOOSE r \in server.revoked : r.id = t.session).at + Lag)

Rights == INSTANCE AccessRights
              WITH until <- [t \in issued |-> Max(now, Until(t))],
                   ended <- {t \in issued : ~IsOpen(t)},
                   usable <- UNION {Tokens(n) : n \in Node}
RefinesAccessRights == Rights!Spec

=============================================================================
