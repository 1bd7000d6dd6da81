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
    known,     \* the writes that ended operations have seen or made
    required,  \* required[o]: what was known when o began, or None
    view       \* view[o]: what o has seen, or None

vars == <<known, required, view>>

Init ==
    /\ known = {}
    /\ required = [o \in Operation |-> None]
    /\ view = [o \in Operation |-> None]

Begin(o) ==
    /\ required[o] = None
    /\ required' = [required EXCEPT ![o] = known]
    /\ UNCHANGED <<known, view>>

See(o, writes) ==
    /\ required[o] # None
    /\ view[o] = None
    /\ required[o] \subseteq writes
    /\ view' = [view EXCEPT ![o] = writes]
    /\ UNCHANGED <<known, required>>

End(o) ==
    /\ view[o] # None
    /\ known' = known \cup view[o] \cup ({o} \cap Write)
    /\ UNCHANGED <<required, view>>

Next == \E o \in Operation :
    Begin(o) \/ End(o) \/ \E writes \in SUBSET Write : See(o, writes)

Spec == Init /\ [][Next]_vars

============================================================================
