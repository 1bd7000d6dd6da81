----------------------- MODULE StrictSerializability -----------------------
(***************************************************************************)
(* What clients rely on (Papadimitriou 1979; Herlihy and Wing 1990).  The  *)
(* finished transactions can be put into one serial order in which every   *)
(* read sees the last write before it, and which respects real time.       *)
(* There are no shards, locks or timestamps here.                          *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

\* Records [id, reads, writes, seen, began, ended].  `seen` has a pair
\* <<key, id of its writer>> for each key that the transaction found.
VARIABLE finished

\* The store after t, in the same form as `seen`.
After(store, t) ==
    {pair \in store : pair[1] \notin t.writes}
        \cup {<<k, t.id>> : k \in t.writes}

\* The transactions T can run one at a time, starting from this store.
RECURSIVE CanRunSerially(_, _)
CanRunSerially(T, store) ==
    \/ T = {}
    \/ \E t \in T :
          /\ \A u \in T : ~(u.ended < t.began)
          /\ t.seen = {pair \in store : pair[1] \in t.reads}
          /\ CanRunSerially(T \ {t}, After(store, t))

Init == finished = {}

Finish ==
    /\ finished \subseteq finished'
    /\ Cardinality(finished') = Cardinality(finished) + 1
    /\ CanRunSerially(finished', {})

Spec == Init /\ [][Finish]_finished

=============================================================================
