--------------------------- MODULE MCAntiEntropy ---------------------------
(***************************************************************************)
(* For the models in MCAntiEntropy*.cfg: their bounds, and a bug that      *)
(* MCAntiEntropyBrokenStaleRoot.cfg puts in place of an action.            *)
(***************************************************************************)
EXTENDS AntiEntropy, FiniteSets

CONSTANT Writer

\* One key, in the first leaf, that one replica writes.
FewEntries ==
    [key : Key, leaf : {[i \in 1..Depth |-> 0]},
     context : {[Zero EXCEPT ![Writer] = time] : time \in Time}]

FewMessages == Cardinality(net) <= 3 /\ \A n \in Peer(Writer) : floor[n][n] = 0

AnyKey == STRING
AnyTime == Nat
HexDigit == 0..15

\* A confirmation counts although the receiver has changed since it asked.
LearnStaleRoot(m) ==
    /\ m.type = "Equal"
    /\ equal' = [equal EXCEPT ![m.dest] = @ \cup {m.source}]
    /\ UNCHANGED <<tree, floor, net>>

============================================================================
