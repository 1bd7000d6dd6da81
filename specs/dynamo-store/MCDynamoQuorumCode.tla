------------------------- MODULE MCDynamoQuorumCode -------------------------
(***************************************************************************)
(* For the models in MCDynamoQuorumCode*.cfg, with which the code is       *)
(* compared.  The guarantees to clients are checked on their history.      *)
(***************************************************************************)
EXTENDS DynamoQuorum

\* As in DynamoClients.tla, but replicas that agree may be silent.
Fairness ==
    \A n \in Replica :
        /\ WF_vars((\E m \in Replica : store[m] # store[n]) /\ Tell(n))
        /\ WF_vars(HandOff(n)) /\ WF_vars(DropHint(n))
        /\ WF_vars(\E known \in sent : Store(n, known))

FairSpec == Spec /\ Fairness

============================================================================
