------------------------- MODULE MCTwoPhaseLocking -------------------------
(***************************************************************************)
(* Bounds for the models of the locks, and the bugs that                   *)
(* MCTwoPhaseLockingBroken*.cfg put in place of a definition.              *)
(***************************************************************************)
EXTENDS TwoPhaseLocking, TLC

AllRanges == {{k} : k \in Key} \cup {Key}
Symmetry == Permutations(Tx) \cup Permutations(Key)

----------------------------------------------------------------------------
\* There is no deadlock detection.
NoDetection(r) == FALSE

\* The wait-for graph has no edges to readers.  Two transactions that have
\* both read a key and both want to write it wait for each other's read lock,
\* and this graph does not show it.
CycleAmongWriters(r) ==
  LET q == Queued(r)
      Writers(s) == {u \in Tx \ {s.tx} : s.keys \cap exclusive[u] # {}}
  IN  \E D \in SUBSET {s.tx : s \in Elements(q)} \ {{}} :
        \A s \in Elements(q) : s.tx \in D => Writers(s) \cap D # {}

\* Readers do not queue behind a writer who waits.
ReadersFirst(r) ==
  IF r.mode = "read" \/ Upgrades(r) THEN <<r>> \o queue ELSE Append(queue, r)

\* An upgrade passes all requests, even a scan that does not wait for it.
UpgradesFirst(r) == IF Upgrades(r) THEN <<r>> \o queue ELSE Append(queue, r)

\* Only the first unblocked request is granted.
GrantedFirstOnly(t) ==
  LET Is(i) == queue[i].tx # t /\ WaitsFor(queue, queue[i]) \subseteq {t}
  IN  {queue[i] : i \in {j \in DOMAIN queue :
                           Is(j) /\ \A k \in 1 .. j - 1 : ~Is(k)}}

\* There is no idle timeout.
NoIdleTimeout == TRUE

\* Reachability checks; each is expected to fail.
DebugUpgraderFirst ==
  \A i \in DOMAIN queue : i > 1 => ~Upgrades(queue[1])
DebugDeadlock ==
  \A t \in Tx, a \in Access :
    CanStep(t) => ~ClosesCycle(LockRequest(t, a[1], a[2]))

=============================================================================
