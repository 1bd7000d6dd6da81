---------------------------- MODULE AccessRights ----------------------------
(***************************************************************************)
(* What the owner of an account may rely on.  Each token has a deadline,   *)
(* at most Ttl after it was issued, which never moves away.  The end of    *)
(* its session brings the deadline within Lag, or to the present for an    *)
(* opaque token.  A token is usable only before its deadline.              *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS Ttl, Lag

VARIABLES
    now,
    until,      \* each issued token's deadline, or `now' once it has passed
    ended,      \* the tokens whose session has ended
    usable      \* the tokens that some gateway would accept

vars == <<now, until, ended, usable>>

Init == now = 0 /\ DOMAIN until = {} /\ ended = {} /\ usable = {}

Next ==
    /\ now' >= now /\ ended \subseteq ended'
    /\ \A t \in DOMAIN until' :
          IF t \in DOMAIN until THEN until'[t] <= until[t] \/ until'[t] = now'
          ELSE until'[t] <= now' + Ttl
    /\ \A t \in ended' :
          until'[t] <= now' + (IF t.kind = "opaque" THEN 0 ELSE Lag)
    /\ \A t \in usable' : now' < until'[t]

Spec == Init /\ [][Next]_vars

=============================================================================
