-------------------------- MODULE IsolationHistory --------------------------
(***************************************************************************)
(* The properties of SnapshotIsolation. A history variable, on which no    *)
(* step depends, records the reads and writes of each committed            *)
(* transaction. The definitions of the theory are evaluated on it.         *)
(***************************************************************************)
EXTENDS SnapshotIsolationProperties, TLC

VARIABLE
  hist    \* the commits in their order: [snap, reads, writes, cts],
          \* where cts is 0 for read-only transactions

historyVars == <<vars, hist>>

\* A transaction that neither read nor wrote leaves no entry.
Entry(t) ==
  IF rs[t] \cup ws[t] = {} THEN << >>
  ELSE <<[snap |-> snap[t], reads |-> rs[t], writes |-> ws[t],
          cts |-> IF ws[t] = {} THEN 0 ELSE Len(log) + 1]>>

HistoryInit == Init /\ hist = << >>

HistoryNext ==
  \/ \E t \in Tx : Validate(t) /\ hist' = hist \o Entry(t)
  \/ OtherNext /\ UNCHANGED hist

HistorySpec == HistoryInit /\ [][HistoryNext]_historyVars
HistoryFairSpec == HistorySpec /\ Fairness

----------------------------------------------------------------------------
(***************************************************************************)
(* Properties of the committed transactions. The direct serialization      *)
(* graph is Adya's (1999), with all later writers in place of the next.    *)
(***************************************************************************)
ReadDependency(a, b) == a.cts # 0 /\ \E read \in b.reads : read[2] = a.cts
WriteDependency(a, b) == a.writes \cap b.writes # {} /\ a.cts < b.cts
AntiDependency(a, b) ==
  \E read \in a.reads : read[1] \in b.writes /\ b.cts > read[2]

Dependency(a, b) ==
  ReadDependency(a, b) \/ WriteDependency(a, b) \/ AntiDependency(a, b)

\* In every set of transactions there is one that no other has to precede.
Acyclic(H) ==
  \A S \in SUBSET DOMAIN H :
    S = {} \/ \E j \in S : \A i \in S \ {j} : ~Dependency(H[i], H[j])

SerializableInv == mode \in {"OCC", "SSI"} => Acyclic(hist)

\* If two transactions write the same key, the second saw the first.
FirstCommitterWinsInv ==
  mode \in {"SI", "SSI"} =>
    \A i, j \in DOMAIN hist :
      WriteDependency(hist[i], hist[j]) => hist[i].cts <= hist[j].snap

\* No other transaction wrote a key between a transaction's read and its write.
NoLostUpdateInv ==
  \A i, j \in DOMAIN hist :
    WriteDependency(hist[i], hist[j]) =>
      \A read \in hist[j].reads :
        read[1] \in hist[i].writes \cap hist[j].writes =>
          read[2] >= hist[i].cts

\* A reader on a safe snapshot could read everything, and commit.
FullScan(t) ==
  [snap |-> snap[t], writes |-> {}, cts |-> 0,
   reads |-> {<<k, InSnapshot(k, snap[t])>> : k \in Key}]

ReadOnlySafeInv ==
  \A t \in Tx :
    st[t] = "safe" => CanCommit(t) /\ Acyclic(Append(hist, FullScan(t)))

(***************************************************************************)
(* The summaries of SSI agree with the definition for all transactions,    *)
(* also the forgotten ones: t1 -> t2 -> t3, where t3 commits first.        *)
(***************************************************************************)
NextCommit == Len(log) + 1

AsEntry(t) ==
  [snap |-> snap[t], reads |-> rs[t], writes |-> ws[t], cts |-> NextCommit]

\* The commit that comes after t1, or for readers their snapshot.
EndOf(a) == IF a.cts = 0 THEN a.snap ELSE a.cts
EndOfActive(t, only) == IF only THEN snap[t] ELSE NextCommit

Ended == Elements(hist)
Open == {t \in Tx : st[t] = "active"}

StructureAsPivot(t) ==
  \E c \in Ended :
    /\ AntiDependency(AsEntry(t), c)
    /\ \/ \E a \in Ended :
            EndOf(a) >= c.cts /\ AntiDependency(a, AsEntry(t))
       \/ \E u \in Open \ {t} :
            /\ EndOfActive(u, u \in ReadOnly) >= c.cts
            /\ AntiDependency(AsEntry(u), AsEntry(t))

StructureBeforePivot(t) ==
  \E b, c \in Ended :
    /\ AntiDependency(AsEntry(t), b)
    /\ AntiDependency(b, c)
    /\ c.cts < b.cts
    /\ EndOfActive(t, ws[t] = {}) >= c.cts

\* SSI rejects if and only if there is a dangerous structure.
PreciseInv ==
  mode = "SSI" =>
    \A t \in Open :
      Dangerous(t) = (StructureAsPivot(t) \/ StructureBeforePivot(t))

(***************************************************************************)
(* The client-centric view.  Only writers are ordered in real time.        *)
(***************************************************************************)
RECURSIVE AsSequence(_)
AsSequence(S) ==
  IF S = {} THEN << >>
  ELSE LET x == CHOOSE y \in S : TRUE IN <<x>> \o AsSequence(S \ {x})

Client(entry) ==
  [session |-> 0,
   start |-> 2 * entry.snap + 1,
   end |-> IF entry.cts = 0 THEN 1000 ELSE 2 * entry.cts,
   ops |-> AsSequence({[type |-> "read", key |-> read[1],
                        value |-> IF read[2] = 0 THEN "Nil"
                                  ELSE ToString(read[2])]
                         : read \in entry.reads})
           \o AsSequence({[type |-> "write", key |-> k,
                            value |-> ToString(entry.cts)]
                            : k \in entry.writes})]

Clients == [i \in DOMAIN hist |-> Client(hist[i])]
Seen == INSTANCE ClientCentric WITH committed <- Clients

RefinesClientCentric == Seen!Spec

\* The refinement as an invariant, for models that do not check its steps.
ClientCentricInv == Seen!Passes(Clients)

----------------------------------------------------------------------------
\* The anomalies that snapshot isolation allows; each is expected to fail.
WriteSkewPossible == Acyclic(hist)

WithoutIndex(H, n) ==
  [i \in 1 .. Len(H) - 1 |-> IF i < n THEN H[i] ELSE H[i + 1]]

\* Writers alone are serializable, together with a reader they are not.
ReadOnlyAnomalyPossible ==
  \A n \in DOMAIN hist :
    (hist[n].cts = 0 /\ Acyclic(WithoutIndex(hist, n))) => Acyclic(hist)

=============================================================================
