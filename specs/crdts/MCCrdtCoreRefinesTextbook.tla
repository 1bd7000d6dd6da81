---------------------- MODULE MCCrdtCoreRefinesTextbook ---------------------
(***************************************************************************)
(* CrdtCore refines TextbookCrdt, for one LWW register whose replicas send *)
(* whole states and do not restart. Their clocks stand still, so the       *)
(* timestamps are Lamport times. The textbook's counter is the causal      *)
(* context, as a version vector.                                           *)
(***************************************************************************)
EXTENDS MCCrdtCore

CounterOf(tags) == [r \in Replica |-> Cardinality({t \in tags : t[1] = r})]

RegisterOf(objects) ==
  IF objects.x = None THEN [value |-> None, time |-> 0, writer |-> None]
  ELSE [value |-> objects.x.value, time |-> objects.x.time,
        writer |-> objects.x.actor[1]]

CopiesOf(m) ==
  {[type |-> "State", source |-> m.source, dest |-> peer,
    edits |-> CounterOf(m.seen), title |-> RegisterOf(m.state)] :
     peer \in Peer(m.source)}

Textbook == INSTANCE TextbookCrdt WITH
  Title    <- Elem,
  edits    <- [r \in Replica |-> CounterOf(seen[r])],
  title    <- [r \in Replica |-> RegisterOf(state[r])],
  messages <- UNION {CopiesOf(m) : m \in net}

RefinesTextbook == Textbook!Spec

=============================================================================
