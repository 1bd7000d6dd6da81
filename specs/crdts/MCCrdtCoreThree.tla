---------------------------- MODULE MCCrdtCoreThree ----------------------------
(***************************************************************************)
(* For the comparison with the code on three replicas.  a and b update     *)
(* concurrently.  c merges their deltas in either order, or gets one of    *)
(* them from the replica that did not make it.                             *)
(***************************************************************************)
EXTENDS MCCrdtCoreCode

\* The code omits the deltas only for a silent peer, which this scope lacks.
StatesWithDeltas(r) == {StateFor(r, p) : p \in Peer(r)}

HasUpdated(r) == \E t \in seen[r] : t[1] = r

\* The search continues only if both updates come before the first message.
ConcurrentUpdates ==
  /\ mode[c] = "nameless"
  /\ net # {} => HasUpdated(a) /\ HasUpdated(b)
  /\ \A m \in net : m.type = "Delta" /\ SeenBy(m) # {}

=============================================================================
