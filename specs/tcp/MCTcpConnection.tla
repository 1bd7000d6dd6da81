-------------------------- MODULE MCTcpConnection --------------------------
(***************************************************************************)
(* Bounds for MCTcpConnection*.cfg, and the faulty definitions that        *)
(* MCTcpConnectionBroken*.cfg substitute.                                  *)
(***************************************************************************)
EXTENDS TcpConnectionProperties

Never(x) == FALSE /\ UNCHANGED vars

\* Every stray segment can cause a reset, and every subset of them is a state.
Resets == {m \in net : m.type = "Reset"}
NoReset == Resets = {}
OneReset == Cardinality(Resets) <= 1
TwoResets == Cardinality(Resets) <= 2

\* The code answers SYNs without a limit.
FewIsns == \A h \in Host : count[h] <= MaxOpen

\* Alice's ISN grows by one, so her connections share sequence numbers.
SlowClientIsn(h, id) ==
    Plus(FirstIsn, (id - 1) * (IF h = "alice" THEN 1 ELSE Step))

\* Alice closes first, so she is the one in TIME-WAIT.
ClientClosesFirst == tcb["bob"].state # "FIN-WAIT-1"

----------------------------------------------------------------------------
\* TIME-WAIT is skipped, or segments live for ever.
AllSurvive == net

\* A two-way handshake: the server trusts every SYN.
EstablishedAtOnce == "ESTABLISHED"

AnyReset(m) == TRUE

\* Sequence numbers are compared as ordinary integers.
PlainDistance(from, to) == to - from

============================================================================
