--------------------------- MODULE MCAppliedLogs ----------------------------
(***************************************************************************)
(* MultiPaxos, with a property that compares the logs that the servers     *)
(* apply. It reads no vote and no quorum.                                  *)
(***************************************************************************)
EXTENDS MCMultiPaxos

\* All servers apply the same commands in the same order.
SameOrderInv ==
  \A s, t \in Server : \A slot \in DOMAIN log[s] \cap DOMAIN log[t] :
    log[s][slot] = log[t][slot]

=============================================================================
