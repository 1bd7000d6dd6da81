------------------------------- MODULE MCPaxos -------------------------------
(***************************************************************************)
(* For the models in MCPaxos*.cfg: symmetry, and the bugs that the         *)
(* MCPaxosBroken*.cfg put in place of a definition.                        *)
(***************************************************************************)
EXTENDS Paxos, TLC

Symmetric == Permutations(Acceptor) \cup Permutations(Value)

\* The proposer proposes its own value, whatever the acceptors report.
AnyValue(promises) == Value

\* An acceptor restarts with an empty disk, and takes part as if it were new.
RestartWithAmnesia(a) ==
    /\ accepted[a] # None
    /\ promised' = [promised EXCEPT ![a] = 0]
    /\ accepted' = [accepted EXCEPT ![a] = None]
    /\ UNCHANGED messages

\* The proposer of the last ballot outbids the other one, and then it crashes.
FairnessToLowerBallots ==
    /\ \A b \in Ballot \ {MaxBallot} :
        WF_vars(Prepare(b)) /\ WF_vars(Propose(b))
    /\ \A a \in Alive, b \in Ballot :
        /\ WF_vars(Promise(a, b))
        /\ \A value \in Value :
            WF_vars(Accept(a, [ballot |-> b, value |-> value]))

============================================================================
