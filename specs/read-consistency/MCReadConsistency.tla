-------------------------- MODULE MCReadConsistency --------------------------
(***************************************************************************)
(* For MCReadConsistency*.cfg: what a model leaves out, the scope that is  *)
(* compared with the code, and the bugs that replace a definition.         *)
(***************************************************************************)
EXTENDS ReadConsistency

Never(x) == FALSE

\* The client writes, and then reads at any level.
InvokeInOrder(c, kind) ==
    /\ open[c] = "none"
    /\ (kind = "write") = (writes = 0)
    /\ writes' = 1
    /\ open' = [open EXCEPT ![c] = kind]
    /\ floor' = [floor EXCEPT ![c] = latest]
    /\ UNCHANGED <<revision, applied, latest, token, replies>>

----------------------------------------------------------------------------
\* A replica replies without waiting for the session token.
Always(c, r) == TRUE

\* The token is replaced, and not merged.
Replace(old, n) == n

\* A replica applies entries that are not committed.
ApplyUncommitted(r, n) ==
    /\ applied[r] <= writes
    /\ applied' = [applied EXCEPT ![r] = @ + 1]
    /\ UNCHANGED <<revision, clients, replies>>

=============================================================================
