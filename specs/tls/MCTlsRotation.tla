--------------------------- MODULE MCTlsRotation ---------------------------
(***************************************************************************)
(* The root module of MCTlsRotation*.cfg.                                  *)
(***************************************************************************)
EXTENDS TlsRotation

\* Expected to fail: two certificates are valid at the same time.
DebugOne == ages = {Newest}

============================================================================
