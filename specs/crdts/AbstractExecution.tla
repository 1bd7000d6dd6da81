--------------------------- MODULE AbstractExecution ---------------------------
(***************************************************************************)
(* The behaviour of replicated objects as clients see it, without          *)
(* messages: an abstract execution (Burckhardt, Gotsman, Yang and          *)
(* Zawirski, POPL 2014). Updates are made by a replica that has seen some  *)
(* others; they become visible to others together with all that their      *)
(* author had seen; and a read returns a function of the visible updates.  *)
(* A replica that is restored from an old backup sees less than before,    *)
(* and never anything else.                                                *)
(***************************************************************************)
EXTENDS CrdtTypes

CONSTANT Replica

VARIABLES
  seen,         \* the updates that each replica sees
  obs,          \* each update, with what its author saw
  value         \* the value of each object at each replica

vars == <<seen, obs, value>>

Of(o, tags, known) == {t \in tags : known[t].object = o}

\* Each replica returns what its type specifies for the visible updates, and
\* equal sets of updates give equal values.
MeetsSpecification(s, b, v) ==
  /\ \A r \in Replica : \A o \in Object :
       Allowed(o, v[r][o], Of(o, s[r], b), b)
  /\ \A p, q \in Replica : \A o \in Object :
       Of(o, s[p], b) = Of(o, s[q], b) => v[p][o] = v[q][o]

Closed(tags, b) ==
  tags \subseteq DOMAIN b /\ \A t \in tags : b[t].saw \subseteq tags

Init ==
  /\ seen = [r \in Replica |-> {}]
  /\ obs = << >>
  /\ MeetsSpecification(seen, obs, value)

OnlyOf(r) == \A p \in Replica \ {r} : seen'[p] = seen[p]

\* An update under a name that no replica has ever used.
Do(r) ==
  /\ OnlyOf(r)
  /\ \E t \in DOMAIN obs' \ DOMAIN obs :
       /\ DOMAIN obs' = DOMAIN obs \cup {t}
       /\ \A u \in DOMAIN obs : obs'[u] = obs[u]
       /\ obs'[t].saw = seen[r]
       /\ seen'[r] = seen[r] \cup {t}
  /\ MeetsSpecification(seen', obs', value')

See(r) ==
  /\ OnlyOf(r)
  /\ UNCHANGED obs
  /\ seen[r] \subseteq seen'[r]
  /\ Closed(seen'[r], obs)
  /\ MeetsSpecification(seen', obs', value')

Forget(r) ==
  /\ OnlyOf(r)
  /\ UNCHANGED obs
  /\ seen'[r] \subseteq seen[r]
  /\ Closed(seen'[r], obs)
  /\ MeetsSpecification(seen', obs', value')

Next == \E r \in Replica : Do(r) \/ See(r) \/ Forget(r)

Spec == Init /\ [][Next]_vars

=============================================================================
