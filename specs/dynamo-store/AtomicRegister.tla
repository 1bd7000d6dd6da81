--------------------------- MODULE AtomicRegister ---------------------------
(***************************************************************************)
(* What strong operations on one register guarantee: an operation that     *)
(* begins after another one has ended sees everything that the other one   *)
(* had seen or written.                                                    *)
(*                                                                         *)
(* This makes the register atomic, which is linearizable, if there is one  *)
(* order of all writes, each write comes after those that its writer had   *)
(* seen, and a read returns the last write that it has seen.  See Lynch,   *)
(* "Distributed Algorithms", 1996, lemma 13.16.                            *)
(***************************************************************************)
CONSTANTS Operation, Write, None

VARIABLES
    known,  \* the writes that ended operations have seen or made
    floor,  \* floor[o]: what was known when o began, or None
    view    \* view[o]: what o has seen, or None

vars == <<known, floor, view>>

Init ==
    /\ known = {}
    /\ floor = [o \in Operation |-> None]
    /\ view = [o \in Operation |-> None]

Begin(o) ==
    /\ floor[o] = None
    /\ floor' = [floor EXCEPT ![o] = known]
    /\ UNCHANGED <<known, view>>

See(o, writes) ==
    /\ floor[o] # None
    /\ view[o] = None
    /\ floor[o] \subseteq writes
    /\ view' = [view EXCEPT ![o] = writes]
    /\ UNCHANGED <<known, floor>>

End(o) ==
    /\ view[o] # None
    /\ known' = known \cup view[o] \cup ({o} \cap Write)
    /\ UNCHANGED <<floor, view>>

Next == \E o \in Operation :
    Begin(o) \/ End(o) \/ \E writes \in SUBSET Write : See(o, writes)

Spec == Init /\ [][Next]_vars

============================================================================
