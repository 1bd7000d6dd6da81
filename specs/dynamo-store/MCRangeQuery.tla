--------------------------- MODULE MCRangeQuery ----------------------------
(***************************************************************************)
(* For the models in MCRangeQuery*.cfg: bounds, the sort keys of the code, *)
(* and a planted bug.                                                      *)
(***************************************************************************)
EXTENDS RangeQuery, Sequences, TLC

Symmetric == Permutations(Replica)

\* One put for each key, and pages of one entry.
OneWrite == [key : Key]
Scans == [from : Key, to : {After(Max(Key))}, limit : {1}]

\* The replicas change only between two queries, and no tombstone is collected.
ReplicateAtRest == (\A c \in Client : query[c] = None) /\ \E n \in Replica :
    \E w \in Write : Store(n, w) \/ Replace(n, w.key, {w})

\* In the code a sort key is a sequence of UTF-16 code units.
TextLess(s, t) == \E i \in 1..Len(t) :
    /\ i <= Len(s) + 1
    /\ SubSeq(s, 1, i - 1) = SubSeq(t, 1, i - 1)
    /\ IF i > Len(s) THEN TRUE ELSE s[i] < t[i]
TextAfter(s) == Append(s, 0)
AnyKey == Seq(Nat)
AnyWrite == [key : Key, dot : STRING]
AnyQuery == [from : Key, to : Key, limit : Nat]

\* A truncated page is mistaken for complete.
NoHorizon(q, ps) == q.to

============================================================================
