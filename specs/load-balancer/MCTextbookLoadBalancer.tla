----------------------- MODULE MCTextbookLoadBalancer -----------------------
(***************************************************************************)
(* The bugs that the Broken configurations of TextbookLoadBalancer put in  *)
(* place of a definition.                                                  *)
(***************************************************************************)
EXTENDS TextbookLoadBalancer

\* The balancer draws one backend, and takes it.
IsAnyBackend(b) == TRUE

\* The balancer believes its checks, even if all backends miss them.
NotEjected == Backend \ Ejected

\* An ejected backend is no longer checked.
PassCheckUnlessEjected(b) ==
  /\ b \notin Dead \cup Ejected
  /\ misses' = [misses EXCEPT ![b] = 0]
  /\ UNCHANGED open

\* The balancer does not count its open requests.
NoLoad(b) == 0
=============================================================================
