--------------------------- MODULE DynamoClients ---------------------------
(***************************************************************************)
(* The guarantees of DynamoQuorum.tla to its clients. This module adds no  *)
(* steps. It records which operations had ended when each one began.       *)
(***************************************************************************)
EXTENDS DynamoQuorum

VARIABLE before  \* before[o]: the operations that had ended when o began

clientVars == <<vars, before>>

RecordBefore == before' = [o \in Operation |->
    IF o \in begun' \ begun THEN ended ELSE before[o]]

ClientSpec ==
    /\ Init /\ before = [o \in Operation |-> {}]
    /\ [][Next /\ RecordBefore]_clientVars

\* The writes that o has seen or made.
Known(o) == view[o] \cup ({o} \cap Write)

\* Any read sees the strong writes that had ended before it began.
RegularReadInv ==
    \A r \in Read : view[r] # None =>
        before[r] \cap Strong \cap Write \subseteq view[r]

\* A strong operation sees all that earlier strong ones had seen or written.
AtomicReadInv ==
    \A o \in Strong : view[o] # None =>
        \A p \in before[o] \cap Strong : Known(p) \subseteq view[o]

\* The same guarantee as a refinement of a register without replicas.
AllKnown(operations) == UNION {Known(o) : o \in operations \cap Strong}

AtomicRegister == INSTANCE AtomicRegister WITH
    Operation <- Strong,
    known     <- AllKnown(ended),
    required  <- [o \in Strong |->
        IF o \in begun THEN AllKnown(before[o]) ELSE None],
    view      <- [o \in Strong |-> view[o]]

RefinesAtomicRegister == AtomicRegister!Spec

----------------------------------------------------------------------------
(***************************************************************************)
(* Liveness. Clients may crash at any time. It is enough that replicas     *)
(* send each other what they have, and that hints are handed off.          *)
(***************************************************************************)
Fairness ==
    \A n \in Replica :
        /\ WF_vars(Tell(n)) /\ WF_vars(HandOff(n)) /\ WF_vars(DropHint(n))
        /\ WF_vars(\E known \in sent : Store(n, known))

FairSpec == ClientSpec /\ Fairness

ReplicasConvergeProp == <>[](\A n, m \in Replica : store[n] = store[m])

HintDeliveredProp ==
    \A n \in Replica, w \in Write :
        w \in hint[n].seen ~> w \in store[n].seen

----------------------------------------------------------------------------
\* Expected to fail: two concurrent writes are siblings ...
DebugOneSibling == \A n \in Replica : Cardinality(store[n].siblings) < 2

\* ... and a weak read can miss what an earlier read has returned.
DebugNoInversion == \A r \in Read : view[r] # None =>
    \A p \in before[r] \cap Read : view[p] \subseteq view[r]

============================================================================
