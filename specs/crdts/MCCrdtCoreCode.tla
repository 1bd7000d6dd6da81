---------------------------- MODULE MCCrdtCoreCode ----------------------------
(***************************************************************************)
(* The module that the code is compared with: the replicas, without a      *)
(* history variable. Objects and elements are those of models/crdts.       *)
(***************************************************************************)
EXTENDS CrdtProperties

CONSTANTS a, b, c,
          NetMax        \* how many different messages are sent

FewMessages == Cardinality(net) <= NetMax

\* The types are independent, so one at a time is enough.
OneObject ==
  Cardinality({o \in Object : \E r \in Replica : buffer[r][o] # {}}) <= 1

Ranks == [r \in Replica |-> IF r = a THEN 1 ELSE IF r = b THEN 2 ELSE 3]

\* The most complex type: it has an order, tombstones, and their collection.
TextSchema == [text |-> "Rga"]
FiveTypes ==
  [clicks |-> "GCounter", stock |-> "PnCounter", title |-> "LwwRegister",
   shape |-> "MvRegister", labels |-> "OrSet"]
SixTypes ==
  [clicks |-> "GCounter", stock |-> "PnCounter", title |-> "LwwRegister",
   shape |-> "MvRegister", labels |-> "OrSet", text |-> "Rga"]

\* The two replicas are symmetric, so only one has a bad disk.
FaultsOfA(r) ==
  \E s \in {r} \cap {a} :
    Crash(s) \/ \E k \in DOMAIN saved[s] : RestoreOldBackup(s, k)

Letters == {"A", "B"}

=============================================================================
