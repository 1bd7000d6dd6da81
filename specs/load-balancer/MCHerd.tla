------------------------------- MODULE MCHerd -------------------------------
(***************************************************************************)
(* For the models in MCHerd*.cfg: symmetry, and a bug.                     *)
(***************************************************************************)
EXTENDS Herd, TLC

Symmetric == Permutations(Backend)

\* Every balancer takes the least loaded backend of all.
AllOfThem(l) == Backend

=============================================================================
