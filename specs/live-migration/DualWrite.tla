----------------------------- MODULE DualWrite -----------------------------
(***************************************************************************)
(* The dual write, which does not work: each instance writes to store X,   *)
(* and then to store Y. Two instances can write in one order to X and in   *)
(* the other to Y, and an instance can crash between its two writes.       *)
(* Neither store reports an error. Writing to Y first, or to both at once, *)
(* does not help.                                                          *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Instance,   \* each writes its own name, once, to the same row
    MaxCrashes

VARIABLES
    x,   \* the row in store X
    y,   \* the row in store Y
    pc   \* where each instance is: it writes to X next, to Y, or it rests

vars == <<x, y, pc>>

TypeOK ==
    /\ x \in Instance \cup {"nothing"}
    /\ y \in Instance \cup {"nothing"}
    /\ pc \in [Instance -> {"to X", "to Y", "at rest", "dead"}]

Init ==
    /\ x = "nothing"
    /\ y = "nothing"
    /\ pc = [i \in Instance |-> "to X"]

WriteX(i) ==
    /\ pc[i] = "to X"
    /\ x' = i
    /\ pc' = [pc EXCEPT ![i] = "to Y"]
    /\ UNCHANGED y

WriteY(i) ==
    /\ pc[i] = "to Y"
    /\ y' = i
    /\ pc' = [pc EXCEPT ![i] = "at rest"]
    /\ UNCHANGED x

Crash(i) ==
    /\ pc[i] \in {"to X", "to Y"}
    /\ Cardinality({j \in Instance : pc[j] = "dead"}) < MaxCrashes
    /\ pc' = [pc EXCEPT ![i] = "dead"]
    /\ UNCHANGED <<x, y>>

Next == \E i \in Instance : WriteX(i) \/ WriteY(i) \/ Crash(i)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* When all writes have ended, both stores have the same row.
StoresAgreeInv ==
    (\A i \in Instance : pc[i] \in {"at rest", "dead"}) => x = y

============================================================================
