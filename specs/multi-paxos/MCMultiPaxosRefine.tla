------------------------- MODULE MCMultiPaxosRefine -------------------------
(***************************************************************************)
(* For the scopes in which `refine` compares the code with MultiPaxos.     *)
(***************************************************************************)
EXTENDS MultiPaxos

\* In a scope without heartbeats, followers need not learn.
CommitSpec == Spec /\ \A s \in Server : WF_vars(Commit(s))
=============================================================================
