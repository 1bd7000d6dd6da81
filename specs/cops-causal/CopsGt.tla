------------------------------- MODULE CopsGt -------------------------------
(***************************************************************************)
(* The rounds of one get-transaction (Lloyd et al., section 4.4), while    *)
(* writes become visible and dependencies are collected. The store is one  *)
(* data centre of Cops, so a write is visible only with its causal past.   *)
(*                                                                         *)
(* The reader asks every key for its latest version. Where one result      *)
(* depends on a newer version of another key, it asks for exactly that     *)
(* version, which has no dependencies that are new. A collected write no   *)
(* longer lists its dependencies, and counts as depending on all writes up *)
(* to its own version. This module is only model-checked.                  *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Key, MaxWrite

VARIABLES
    writes,      \* writes[v]: the key of version v, and its causal past
    visible,     \* the versions that the data centre has applied
    checkpoint,  \* all versions up to it are visible, and collected
    round,
    wanted,      \* the requests of this round that have no reply yet
    found,       \* found[k]: the last reply for key k
    done

vars == <<writes, visible, checkpoint, round, wanted, found, done>>

Max(S) == CHOOSE x \in S \cup {0} : \A y \in S : y <= x
Newest(S, k) == Max({v \in S : writes[v].key = k})
PastOf(v) == IF v = 0 THEN {} ELSE writes[v].past
Reply == [version : 0..MaxWrite, listed : SUBSET (1..MaxWrite),
          horizon : 0..MaxWrite, covers : 0..MaxWrite]

TypeOK ==
  /\ visible \subseteq DOMAIN writes
  /\ checkpoint \in 0..MaxWrite
  /\ \A k \in Key : found[k] \in Reply
  /\ done \in BOOLEAN

\* The writes are chosen at the start, with any transitive causal order.
Init ==
  /\ writes \in [1..MaxWrite -> [key : Key, past : SUBSET (1..MaxWrite - 1)]]
  /\ \A v \in 1..MaxWrite : \A u \in PastOf(v) :
       u < v /\ PastOf(u) \subseteq PastOf(v)
  /\ visible = {}
  /\ checkpoint = 0
  /\ round = 1
  /\ wanted = [key : Key, version : {0}, horizon : {0}]
  /\ found = [k \in Key |->
                [version |-> 0, listed |-> {}, horizon |-> 0, covers |-> 0]]
  /\ done = FALSE

Show(v) ==
  /\ ~done /\ v \notin visible /\ PastOf(v) \subseteq visible
  /\ visible' = visible \cup {v}
  /\ UNCHANGED <<writes, checkpoint, round, wanted, found, done>>

Collect ==
  /\ ~done /\ checkpoint + 1 \in visible
  /\ checkpoint' = checkpoint + 1
  /\ UNCHANGED <<writes, visible, round, wanted, found, done>>

Get(w) ==
  LET covers == Max({checkpoint, w.horizon})
      limit == IF round = 1 THEN MaxWrite ELSE Max({w.version, covers})
      v == Newest({u \in visible : u <= limit}, w.key)
  IN /\ found' = [found EXCEPT ![w.key] =
                    [version |-> v, covers |-> covers,
                     listed |-> IF v > checkpoint THEN PastOf(v) ELSE {},
                     horizon |-> IF v > checkpoint THEN 0 ELSE v]]
     /\ wanted' = wanted \ {w}
     /\ UNCHANGED <<writes, visible, checkpoint, round, done>>

Horizon == Max({found[k].horizon : k \in Key})
Required(k) ==
  Max({found[k].version, Newest(UNION {found[j].listed : j \in Key}, k)})
Stale == {k \in Key : \/ found[k].version < Required(k)
                      \/ Max({found[k].version, found[k].covers}) < Horizon}

EndRound ==
  /\ wanted = {} /\ ~done
  /\ done' = (Stale = {})
  /\ round' = IF Stale = {} THEN round ELSE round + 1
  /\ wanted' = {[key |-> k, version |-> Required(k), horizon |-> Horizon] :
                  k \in Stale}
  /\ UNCHANGED <<writes, visible, checkpoint, found>>

Reader == (\E w \in wanted : Get(w)) \/ EndRound
Next == (\E v \in DOMAIN writes : Show(v)) \/ Collect \/ Reader
Spec == Init /\ [][Next]_vars /\ WF_vars(Reader)

-----------------------------------------------------------------------------
\* No result is older than a write in the causal past of another result.
ConsistentCutInv ==
  done => \A j, k \in Key :
            found[k].version >= Newest(PastOf(found[j].version), k)

\* Only a collection can make a third round necessary.
TwoRoundsInv == checkpoint = 0 => round <= 2

TransactionEndsProp == <>done

=============================================================================
