--------------------------- MODULE MCTextbookCrdt ---------------------------
(***************************************************************************)
(* The bound for model checking TextbookCrdt, the laws of its merges, and  *)
(* the bugs that the Broken configurations put in place of a definition.   *)
(***************************************************************************)
EXTENDS TextbookCrdt, FiniteSets

CONSTANTS a, b, c, MaxEdits

Ranks == [r \in Replica |-> IF r = a THEN 1 ELSE IF r = b THEN 2 ELSE 3]

\* Each pair stands for one edit.
Edits == UNION {{r} \X (1..edits[r][r]) : r \in Replica}

Bounded == Cardinality(Edits) <= MaxEdits

IsSemilattice(states, Merged(_, _)) ==
  \A x, y, z \in states :
    /\ Merged(x, x) = x
    /\ Merged(x, y) = Merged(y, x)
    /\ Merged(Merged(x, y), z) = Merged(x, Merged(y, z))

\* Both merges are idempotent, commutative and associative.
SemilatticeInv ==
  /\ IsSemilattice({edits[r] : r \in Replica} \cup {m.edits : m \in messages},
                   MergedCounters)
  /\ IsSemilattice({title[r] : r \in Replica} \cup {m.title : m \in messages},
                   MergedRegisters)

-----------------------------------------------------------------------------
\* The merge adds the entries.
AddedCounters(x, y) == [r \in Replica |-> x[r] + y[r]]

\* Of two writes with the same time, each replica keeps its own.
HasLaterTime(x, y) == x.time > y.time

\* The last message to arrive wins.
ReceivedRegister(x, y) == y

=============================================================================
