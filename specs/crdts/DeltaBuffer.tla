---------------------------- MODULE DeltaBuffer ----------------------------
(***************************************************************************)
(* CrdtCore drops a delta only when it is stable, so its buffers grow      *)
(* without bound while one replica is down.  Here a replica may also evict *)
(* deltas that are not stable.  A peer that lacks an evicted delta gets    *)
(* the whole state instead, because CanDelta is false for it.              *)
(*                                                                         *)
(* Not modelled: which deltas are evicted.  The code evicts the oldest.    *)
(***************************************************************************)
EXTENDS CrdtProperties

CONSTANT BufferMax   \* how many deltas an eviction leaves

Evict(r, tags) ==
  /\ mode[r] # "down"
  /\ tags \subseteq TagsOf(buffer[r])
  /\ tags # {}
  /\ Cardinality(TagsOf(buffer[r]) \ tags) = BufferMax
  /\ buffer' = [buffer EXCEPT ![r] = Unseen(@, tags)]
  /\ UNCHANGED <<state, seen, known, net, mode, faultVars>>

IsOverfull(r) == Cardinality(TagsOf(buffer[r])) > BufferMax

EvictAny(r) ==
  \E tags \in IF IsOverfull(r) THEN SUBSET TagsOf(buffer[r]) ELSE {} :
    Evict(r, tags)

BoundedNext == Next \/ \E r \in Replica : EvictAny(r)

BoundedSpec == Init /\ [][BoundedNext]_vars

\* The steps that the timers of a replica take.
TimerFairness == \A r \in Replica :
  /\ WF_vars(Send(r))
  /\ WF_vars(GcCausallyStable(r))
  /\ WF_vars(EvictAny(r))

BoundedFairSpec == BoundedSpec /\ TimerFairness

\* Eviction leaves no gap: a replica sees each actor's updates in order.
GaplessInv ==
  \A r \in Replica : \A t \in seen[r] :
    t[3] > 1 => <<t[1], t[2], t[3] - 1>> \in seen[r]

============================================================================
