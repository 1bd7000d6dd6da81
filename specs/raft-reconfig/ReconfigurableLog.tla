------------------------- MODULE ReconfigurableLog --------------------------
(***************************************************************************)
(* What a cluster with membership changes guarantees: one log of committed *)
(* entries, which only grows. Each configuration in it shares a server     *)
(* with the one before in any two quorums.                                 *)
(***************************************************************************)
EXTENDS Configurations

VARIABLE committed

Init == committed = << >>

Commit ==
  /\ Len(committed') > Len(committed)
  /\ IsPrefix(committed, committed')
  /\ \A i \in ConfigurationIndexes(committed') \ DOMAIN committed :
       /\ IsConfiguration(committed'[i].configuration)
       /\ Overlap(Latest(Prefix(committed', i - 1)),
                  committed'[i].configuration)

Spec == Init /\ [][Commit]_committed
=============================================================================
