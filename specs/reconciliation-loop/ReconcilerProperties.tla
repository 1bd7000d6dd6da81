------------------------ MODULE ReconcilerProperties ------------------------
(***************************************************************************)
(* The properties of Reconciler.  The safety properties hold however       *)
(* stale the caches are, and for any number of controllers.                *)
(***************************************************************************)
EXTENDS Reconciler

\* No two pods have the same identity, even while one of them is outdated.
AtMostOnePodPerIdentityInv ==
    \A n \in Name : \A p, q \in Now[n].pods : p.ordinal = q.ordinal => p = q

\* The status names only a generation that was fully rolled out.
ObservedGenNotAheadInv ==
    \A n \in Name :
        LET set == Now[n].set
        IN set # None /\ set.observedGeneration > 0 =>
              \E r \in set.uid..Revision :
                  /\ log[r][n].set.generation = set.observedGeneration
                  /\ IsRolledOut(log[r][n])

ByController == edits' = edits
Uids(g) == {p.uid : p \in g.pods}
Removed(n) == {p \in Now[n].pods : p.uid \notin Uids(Now'[n])}
Added(n) == {p \in Now'[n].pods : p.uid \notin Uids(Now[n])}

\* A controller creates only a pod that is desired and missing.
NoDuplicateChildProp ==
    [][\A n \in Name : \A p \in Added(n) :
          /\ IsLive(Now[n], p)
          /\ \A q \in Now[n].pods : q.ordinal # p.ordinal]_vars

\* A controller never deletes a pod that is desired at that moment.
NeverDeleteLiveProp ==
    [][ByController =>
          \A n \in Name : \A p \in Removed(n) : ~IsLive(Now[n], p)]_vars

\* A rolling update takes a ready pod only while all pods are ready.
OneDisruptionProp ==
    [][ByController => \A n \in Name : \A p \in Removed(n) :
          p.ready /\ IsOwned(Now[n], p) /\ p.ordinal \in Wanted(Now[n])
              => IsAvailable(Now[n])]_vars

\* A set that is deleted in the foreground outlives its pods.
FinalizerProp ==
    [][ByController => \A n \in Name :
          Now[n].set # None /\ Now'[n].set = None =>
              Now[n].set.deleting /\ Now[n].pods = {}]_vars

\* Once the edits stop, the actual state becomes the desired state, and stays
\* so.  MaxEdit and MaxCrash make the disturbances stop.
EventuallyStableProp == <>[](\A n \in Name : IsStable(Now[n]))

Described(n, i, owner, image) ==
    [identity |-> <<n, i>>, owner |-> owner, image |-> image]

ControlLoop == INSTANCE ControlLoop WITH
    desired <- UNION {{Described(n, i, Now[n].set.uid, Now[n].set.image) :
                          i \in Wanted(Now[n])} : n \in Name},
    actual <- UNION {{Described(n, p.ordinal, p.owner, p.image) :
                         p \in Now[n].pods} : n \in Name},
    disturbances <- edits

RefinesControlLoop == ControlLoop!Spec

=============================================================================
