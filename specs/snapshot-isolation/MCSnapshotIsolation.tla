------------------------- MODULE MCSnapshotIsolation -------------------------
(***************************************************************************)
(* Bounds for the models, and the bugs that MCSnapshotIsolationBroken*.cfg *)
(* put in place of a definition.                                           *)
(***************************************************************************)
EXTENDS IsolationHistory

NoSessions == {}
AllRanges == {Key}
Symmetry == Permutations(Tx) \cup Permutations(Key)
SymmetryOfWriters == Permutations(Tx \ ReadOnly) \cup Permutations(Key)

----------------------------------------------------------------------------
\* Any transaction may commit, whatever others have written since.
NoWriteConflictCheck(t) == TRUE

\* Validation uses only installed versions, while others are between validation
\* and installation.
FirstInstalled(t) ==
  \A k \in ws[t] : \A v \in Elements(vers[k]) : v.ts <= snap[t]

InstalledIsCurrent(t) == \A read \in rs[t] : Latest(read[1]) = read[2]

\* Reads return the current version.
VisibleNow(t, k) == Latest(k)

\* Dangerous structures are looked for only around the one that commits as the
\* pivot.
NotBeforePivot(t) == FALSE

\* An insert looks only for readers of existing versions, and finds none.
ReadersIfUpdated(t, k) ==
  IF VersionAt(k, snap[t]) = 0 THEN {}
  ELSE {u \in Tx \ {t} : st[u] = "active" /\ k \in Locked(u)}
LastReaderIfUpdated(t, k) == IF VersionAt(k, snap[t]) = 0 THEN 0 ELSE siread[k]

\* Predicate reads leave locks on what they found.
FoundKeys(t) == {read[1] : read \in {r \in rs[t] : r[2] # 0}}

\* Readers cannot be part of an anomaly.
NoBound(t) == 0

\* Locks of readers are released when they commit, as all other locks are.
BoundIfReleased(t) == 0

\* A snapshot counts as safe although writers that began earlier still run.
SafeAtOnce(t) ==
  /\ mode = "SSI"
  /\ t \in ReadOnly
  /\ st[t] = "active"
  /\ \A k \in Key : \A v \in Newer(t, k) : v.out = 0 \/ v.out > snap[t]
  /\ st' = [st EXCEPT ![t] = "safe"]
  /\ conflicts' = Without(t)
  /\ outFirst' = [outFirst EXCEPT ![t] = 0]
  /\ outSecond' = [outSecond EXCEPT ![t] = 0]
  /\ UNCHANGED <<mode, up, log, storeVars, snap, rs, ws, inMax, crashes>>

\* The horizon ignores read-only transactions, which have no transaction ID.
HorizonOfWriters ==
  Min({clock} \cup {snap[t] : t \in {u \in Tx : Running(u) /\ ws[u] # {}}})

\* Without the fairness of installing, and without that of vacuum.
FairnessOfVacuum == \A k \in Key : WF_vars(Vacuum(k))
FairnessOfCommits == WF_vars(\E t \in Tx : Commit(t)) /\ WF_vars(Restart)

\* Recovery discards the last record of the log.
AllButLast(k) == {i \in DOMAIN log : k \in log[i].keys /\ i < Len(log)}

=============================================================================
