---------------------------- MODULE MCTombstones ----------------------------
(***************************************************************************)
(* For the models in MCTombstones*.cfg, and the bugs that the              *)
(* MCTombstonesBroken*.cfg put in place of a definition.                   *)
(***************************************************************************)
EXTENDS Tombstones, TLC

Symmetric == Permutations(Replica)

\* The floor is kept in memory only.
CrashLosingFloor(n) ==
    /\ floor' = [floor EXCEPT ![n] = {}]
    /\ UNCHANGED <<replaces, context, values>>

\* A copy is ignored whenever context and floor together cover it.
IsSeen(n, copy) == copy \subseteq Seen(n)

============================================================================
