-------------------------- MODULE MCTextbookPaxos --------------------------
(***************************************************************************)
(* The faulty definition that MCTextbookPaxosBrokenNoPromise.cfg           *)
(* substitutes. The other bugs of single-decree Paxos are in MCPaxos.tla.  *)
(***************************************************************************)
EXTENDS MCPaxos

\* An acceptor accepts a proposal below its promise.
AcceptBelowPromise(a, proposal) ==
    /\ [type |-> "Accept", proposal |-> proposal] \in messages
    /\ accepted[a].ballot < proposal.ballot
    /\ accepted' = [accepted EXCEPT ![a] = proposal]
    /\ Send([type |-> "Accepted", source |-> a, proposal |-> proposal])
    /\ UNCHANGED promised

============================================================================
