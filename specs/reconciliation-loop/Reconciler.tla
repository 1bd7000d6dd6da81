----------------------------- MODULE Reconciler -----------------------------
(***************************************************************************)
(* Level-triggered controllers, after Kubernetes (Burns et al., "Borg,     *)
(* Omega, and Kubernetes", 2016).  Each reads a cache that may lag by any  *)
(* amount, and sends one write at a time.  The API server applies a write  *)
(* only if its preconditions hold.  The liveness property is Anvil's       *)
(* eventually stable reconciliation (Sun et al., OSDI 2024).               *)
(*                                                                         *)
(* Writes stay in their set, so they can be lost, duplicated and delayed.  *)
(* Watch messages are left out: a cache may move to any later revision.    *)
(***************************************************************************)
EXTENDS Objects, Sequences

CONSTANTS
    Api, Controller,
    Name,              \* of sets
    MaxEdit, MaxCrash  \* bounds

VARIABLES
    log,       \* the groups at each revision of the store; durable
    cache,     \* each controller's revision and groups
    writes,    \* the writes that controllers have sent
    edits,     \* the number of revisions that users have caused
    up,        \* the nodes that run
    crashes    \* the number of crashes so far

vars == <<log, cache, writes, edits, up, crashes>>

Node == {Api} \cup Controller
Revision == Len(log)
At(r) == IF r = 0 THEN [n \in Name |-> NoGroup] ELSE log[r]
Now == At(Revision)
CacheAt(r) == [revision |-> r, groups |-> At(r)]

TypeOK ==
    /\ \A n \in Name : IsGroup(Now[n])
    /\ \A c \in Controller : cache[c] = CacheAt(cache[c].revision)
    /\ \A w \in writes : w.name \in Name /\ w.version \in 0..Revision
    /\ edits \in 0..MaxEdit /\ up \subseteq Node /\ crashes \in 0..MaxCrash

Init ==
    /\ log = <<>>
    /\ cache = [c \in Controller |-> CacheAt(0)]
    /\ writes = {} /\ edits = 0 /\ up = Node /\ crashes = 0

Commit(n, set, pods) ==
    /\ Api \in up
    /\ log' = Append(log, [Now EXCEPT ![n] = [set |-> set, pods |-> pods]])
    /\ UNCHANGED <<cache, writes, up, crashes>>

Touched(set) == [set EXCEPT !.resourceVersion = Revision + 1]
NextGeneration(set) == [Touched(set) EXCEPT !.generation = @ + 1]

(***************************************************************************)
(* Users.  The autoscaler is one of them.                                  *)
(***************************************************************************)
\* Configurations narrow this to a script.
Allowed(edit) == TRUE
Edit(edit) == edits < MaxEdit /\ Allowed(edit) /\ edits' = edits + 1

UserUpdate(n, replicas, image) ==
    LET old == Now[n].set
        base == IF old # None THEN NextGeneration(old)
                ELSE [uid |-> Revision + 1, resourceVersion |-> Revision + 1,
                      replicas |-> 0, image |-> image, deleting |-> FALSE,
                      generation |-> 1, observedGeneration |-> 0]
    IN /\ old # None =>
             ~old.deleting /\ (old.replicas # replicas \/ old.image # image)
       /\ Edit(<<"apply", replicas, image>>)
       /\ Commit(n, [base EXCEPT !.replicas = replicas, !.image = image],
                 Now[n].pods)

UserDelete(n, propagation) ==
    /\ Now[n].set # None
    /\ propagation = "foreground" => ~Now[n].set.deleting
    /\ Edit(<<propagation>>)
    /\ Commit(n, IF propagation = "background" THEN None
                 ELSE [NextGeneration(Now[n].set) EXCEPT !.deleting = TRUE],
              Now[n].pods)

KillPod(n, i) ==
    /\ {p \in Now[n].pods : p.ordinal = i} # {}
    /\ Edit(<<"kill", i>>)
    /\ Commit(n, Now[n].set, {p \in Now[n].pods : p.ordinal # i})

(***************************************************************************)
(* Controllers                                                             *)
(***************************************************************************)
WatchEvent(c) ==
    /\ c \in up /\ cache[c].revision < Revision
    /\ cache' = [cache EXCEPT ![c] = CacheAt(@.revision + 1)]
    /\ UNCHANGED <<log, writes, edits, up, crashes>>

\* The events in between are never handled one by one.
Resync(c, r) ==
    /\ c \in up /\ r > cache[c].revision + 1
    /\ cache' = [cache EXCEPT ![c] = CacheAt(r)]
    /\ UNCHANGED <<log, writes, edits, up, crashes>>

WritesFor(n, g) == [name : {n}, version : {VersionOf(g)}, do : Decisions(g)]

Reconcile(c, n) ==
    /\ c \in up
    /\ \E w \in WritesFor(n, cache[c].groups[n]) : writes' = writes \cup {w}
    /\ UNCHANGED <<log, cache, edits, up, crashes>>

(***************************************************************************)
(* The API server                                                          *)
(***************************************************************************)
IsCurrent(w) == w.version = VersionOf(Now[w.name])
Accepts(w, kind) == w.do.kind = kind /\ IsCurrent(w) /\ UNCHANGED edits

IsTaken(w) == \E p \in Now[w.name].pods : p.ordinal = w.do.ordinal
Kept(w) == Now[w.name].pods

CreateIfAbsent(w) ==
    LET set == Now[w.name].set
    IN /\ Accepts(w, "create") /\ ~IsTaken(w)
       /\ Commit(w.name, set, Kept(w) \cup
                 {[ordinal |-> w.do.ordinal, uid |-> Revision + 1,
                   owner |-> set.uid, image |-> w.do.image, ready |-> FALSE]})

Referenced(w) ==
    {p \in Now[w.name].pods : p.ordinal = w.do.ordinal /\ p.uid = w.do.uid}

RemovePod(w) ==
    /\ Referenced(w) # {}
    /\ Commit(w.name, Now[w.name].set, Now[w.name].pods \ Referenced(w))

DeleteWithPrecondition(w) == Accepts(w, "delete") /\ RemovePod(w)

\* The disruption budget.  A pod that is not ready serves nobody.
IsWithinBudget(w) ==
    (IsAvailable(Now[w.name]) \/ Unready(Referenced(w)) # {}) = TRUE

Evict(w) == Accepts(w, "evict") /\ IsWithinBudget(w) /\ RemovePod(w)

UpdateStatus(w) ==
    /\ Accepts(w, "status")
    /\ Commit(w.name, [Touched(Now[w.name].set) EXCEPT
                          !.observedGeneration = w.do.observedGeneration],
              Now[w.name].pods)

Finalize(w) == Accepts(w, "finalize") /\ Commit(w.name, None, Now[w.name].pods)

Apply(w) ==
    \/ CreateIfAbsent(w) \/ DeleteWithPrecondition(w) \/ Evict(w)
    \/ UpdateStatus(w) \/ Finalize(w)

\* Configurations narrow this, for an image whose pods never become ready.
Starts(p) == TRUE

\* The kubelet's write.  Its cache is not modelled.
PodReady(n, uid) ==
    /\ {p \in Now[n].pods : p.uid = uid /\ ~p.ready /\ Starts(p)} # {}
    /\ Commit(n, Now[n].set, {[p EXCEPT !.ready = @ \/ p.uid = uid] :
                                 p \in Now[n].pods})
    /\ UNCHANGED edits

(***************************************************************************)
(* Faults.  A controller may crash between any two of its writes.          *)
(***************************************************************************)
Crash(x) ==
    /\ x \in up /\ crashes < MaxCrash
    /\ up' = up \ {x} /\ crashes' = crashes + 1
    /\ cache' = [c \in Controller |-> IF c = x THEN CacheAt(0) ELSE cache[c]]
    /\ UNCHANGED <<log, writes, edits>>

Restart(x) ==
    /\ x \notin up /\ up' = up \cup {x}
    /\ UNCHANGED <<log, cache, writes, edits, crashes>>

\* Configurations narrow these two.
Listed == 1..Revision
Crashable == Node

Next ==
    \/ \E n \in Name :
          \/ \E r \in 0..MaxReplicas, i \in Image : UserUpdate(n, r, i)
          \/ \E how \in {"foreground", "background"} : UserDelete(n, how)
          \/ \E i \in Ordinal : KillPod(n, i)
          \/ \E p \in Now[n].pods : PodReady(n, p.uid)
    \/ \E c \in Controller :
          \/ WatchEvent(c)
          \/ \E r \in Listed : Resync(c, r)
          \/ \E n \in Name : Reconcile(c, n)
    \/ \E w \in writes : Apply(w)
    \/ \E x \in Crashable : Crash(x) \/ Restart(x)

Spec == Init /\ [][Next]_vars

\* One controller suffices: the others may stop, or lag for ever.
Fairness(c) ==
    /\ WF_vars(Restart(Api)) /\ WF_vars(Restart(c))
    /\ WF_vars(WatchEvent(c))
    /\ \A n \in Name :
          /\ WF_vars(Reconcile(c, n))
          /\ WF_vars(\E p \in Now[n].pods : PodReady(n, p.uid))
    /\ WF_vars(\E w \in writes : Apply(w))

FairSpec == Spec /\ Fairness(CHOOSE c \in Controller : TRUE)

=============================================================================
