--------------------------- MODULE MCLeaseClients ---------------------------
(***************************************************************************)
(* Symmetry, and the bugs that the MCLeaseClientsBroken*.cfg substitute    *)
(* for a definition.                                                       *)
(***************************************************************************)
EXTENDS LeaseClients, TLC

Symmetric == Permutations(Read)

-----------------------------------------------------------------------------
\* A read that misses shares the database's reply to any earlier read.
AnyRows(r) == rows

\* A write returns as soon as the database has it.
IsStored(write) == write <= newest

=============================================================================
