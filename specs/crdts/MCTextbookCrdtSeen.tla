------------------------- MODULE MCTextbookCrdtSeen -------------------------
(***************************************************************************)
(* The guarantee of TextbookCrdt, with a record of its own of the edits    *)
(* that each replica has seen. The n-th edit writes the title n, so a      *)
(* title names its edit.                                                   *)
(***************************************************************************)
EXTENDS MCTextbookCrdt

VARIABLES
  seen,     \* seen[r]: the edits that r has made, or that a message has brought
  carried   \* pairs of a message and an edit that its sender had seen

Made == UNION {seen[r] : r \in Replica}
See(r, some) == seen' = [seen EXCEPT ![r] = @ \cup some] /\ UNCHANGED carried

Observed(r) ==
  \/ LET n == Cardinality(Made) + 1
     IN  n \in Title /\ Edit(r, n) /\ See(r, {n})
  \/ /\ seen[r] # {} /\ Broadcast(r)
     /\ carried' = carried \cup ((messages' \ messages) \X seen[r])
     /\ UNCHANGED seen
  \/ \E m \in messages :
       Merge(r, m) /\ See(r, {n \in Title : <<m, n>> \in carried})

SeenSpec ==
  /\ Init /\ seen = [r \in Replica |-> {}] /\ carried = {}
  /\ [][\E r \in Replica : Observed(r)]_<<vars, seen, carried>>

Count(r) == Cardinality(UNION {{s} \X (1..edits[r][s]) : s \in Replica})

\* A replica counts the edits that it has seen, and shows the title of one of
\* them. Replicas that have seen the same edits show the same title.
SameValuesInv ==
  \A r, s \in Replica :
    /\ Count(r) = Cardinality(seen[r])
    /\ seen[r] # {} => title[r].value \in seen[r]
    /\ seen[r] = seen[s] => title[r].value = title[s].value

\* An edit replaces the title that its replica had.
EditShowsProp ==
  [][\A n \in Made' \ Made, r \in Replica :
       n \in seen'[r] => title'[r].value = n]_seen

\* A faulty definition: the merge takes the later timestamp, but not its value.
KeepOldValue(x, y) ==
  IF ~IsLater(y, x) THEN x
  ELSE IF x = Blank THEN y ELSE [y EXCEPT !.value = x.value]
=============================================================================
