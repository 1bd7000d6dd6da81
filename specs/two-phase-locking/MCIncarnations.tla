-------------------------- MODULE MCIncarnations ---------------------------
(***************************************************************************)
(* The faulty definition that MCIncarnationsBrokenLateBegin.cfg            *)
(* substitutes.                                                            *)
(***************************************************************************)
EXTENDS Incarnations

\* The store ignores the incarnation that a request names.
IsRequestedAtAll(t) == \E request \in requests : request[1] = t

============================================================================
