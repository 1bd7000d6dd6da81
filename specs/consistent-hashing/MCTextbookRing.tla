--------------------------- MODULE MCTextbookRing ---------------------------
(***************************************************************************)
(* The ring for model checking TextbookRing, and the bugs that the Broken  *)
(* configurations put in place of a definition.                            *)
(***************************************************************************)
EXTENDS TextbookRing, FiniteSets

CONSTANT MaxMessages

\* The positions that the code computes, in degrees.
Positions ==
  [news |-> 88, maps |-> 121, home |-> 211, help |-> 268,
   cache1 |-> 0, cache2 |-> 211, cache3 |-> 305, cache4 |-> 108]

Hashes == [x \in Server \cup Key |-> Positions[x]]

\* A ring of four positions, with a server and a key at each.
DenseHashes ==
  [news |-> 0, maps |-> 1, home |-> 2, help |-> 3,
   cache1 |-> 0, cache2 |-> 3, cache3 |-> 2, cache4 |-> 1]

Bounded == Cardinality(messages) <= MaxMessages

-----------------------------------------------------------------------------
\* The hash of the key modulo the number of servers picks one of them.
OwnerByModulo(key, servers) ==
  LET Index(s) == Cardinality({t \in servers : Hash[t] < Hash[s]})
  IN  CHOOSE s \in servers : Index(s) = Hash[key] % Cardinality(servers)

=============================================================================
