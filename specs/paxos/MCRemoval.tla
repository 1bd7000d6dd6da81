----------------------------- MODULE MCRemoval -----------------------------
(***************************************************************************)
(* For the models in MCRemoval*.cfg: symmetry, and a planted bug.          *)
(***************************************************************************)
EXTENDS Removal, FiniteSets, TLC

Symmetric == Permutations(Acceptor)

\* A majority is mistaken for all acceptors.
AnnounceByMajority(b) ==
    /\ b \notin announced
    /\ 2 * Cardinality({a \in Acceptor : <<a, b>> \in reported})
        > Cardinality(Acceptor)
    /\ announced' = announced \cup {b}
    /\ UNCHANGED <<promised, accepted, watermark, lost, reported>>

\* Expected to fail: an acceptor need not accept a ballot that is announced.
DebugNeverAbsent ==
    \A b \in announced, a \in Acceptor \ lost :
        b <= accepted[a] \/ watermark[a] = b

============================================================================
