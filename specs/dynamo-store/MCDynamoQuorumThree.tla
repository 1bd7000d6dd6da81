------------------------ MODULE MCDynamoQuorumThree ------------------------
(***************************************************************************)
(* For the comparison with the code on three replicas. The search          *)
(* continues only while the writer gets answers from n1 and n2, and the    *)
(* reader from n2 and n3, each once. So their quorums overlap in one       *)
(* replica.                                                                *)
(***************************************************************************)
EXTENDS DynamoQuorum

CONSTANTS n1, n2, n3

OverlappingQuorums ==
    \A a \in answers :
        /\ a.replica \in IF a.operation \in Write THEN {n1, n2} ELSE {n2, n3}
        /\ a.operation \in Write => a.known = EmptyEntry
        /\ a.operation \in Read => \E n \in Replica : store[n] # EmptyEntry
        /\ \A b \in answers :
            a.operation = b.operation /\ a.replica = b.replica => a = b

============================================================================
