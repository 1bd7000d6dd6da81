----------------------------- MODULE CrdtHistory ------------------------------
(***************************************************************************)
(* CrdtCore with a history variable: `obs` holds each update, what its     *)
(* author had seen, and its delta. No replica reads it. It serves to       *)
(* define the meaning of the visible updates, and to state that every run  *)
(* of the replicas is an abstract execution.                               *)
(***************************************************************************)
EXTENDS CrdtProperties

VARIABLE obs        \* tag -> [object, update, saw, made]

historyVars == <<vars, obs>>

Put(f, x, y) ==
  [z \in DOMAIN f \cup {x} |-> IF z = x THEN y ELSE f[z]]

Observed(r, o, u) ==
  LET delta == DeltaOf(r, o, u)
  IN  Put(obs, delta.tag, [object |-> o, update |-> u, saw |-> seen[r],
                           made |-> delta.state])

ObservedUpdate(r, o, u) == Update(r, o, u) /\ obs' = Observed(r, o, u)

HistoryChange(r) ==
  \E o \in Object : \E u \in Updates(o, state[r][o]) : ObservedUpdate(r, o, u)

HistoryNonUpdate(r) == NonUpdate(r) /\ UNCHANGED obs

HistoryInit == Init /\ obs = << >>
\* For models in which every replica has an incarnation.
HistoryInitNamed == InitAs("named") /\ obs = << >>

HistoryNext == \E r \in Replica : HistoryChange(r) \/ HistoryNonUpdate(r)

\* A replica that is up keeps sending its current state, and a message that is
\* sent infinitely often arrives. Updates and faults need not happen.
Current(r, p) ==
  \E m \in net : m.source = p /\ SeenBy(m) = seen[p] /\ Merge(r, m)

Fairness ==
  \A r \in Replica :
    /\ WF_historyVars(UNCHANGED obs /\ Restart(r))
    /\ WF_historyVars(UNCHANGED obs /\ Send(r))
    /\ \A p \in Peer(r) :
         /\ WF_historyVars(UNCHANGED obs /\ DeltaSend(r, p))
         /\ SF_historyVars(UNCHANGED obs /\ Current(r, p))

HistorySpec == HistoryInit /\ [][HistoryNext]_historyVars
HistorySpecNamed == HistoryInitNamed /\ [][HistoryNext]_historyVars
LiveSpec == HistorySpecNamed /\ Fairness

----------------------------------------------------------------------------
\* A replica that has seen an update has seen all that its author had.
CausalInv ==
  \A r \in Replica : \A t \in seen[r] :
    t \in DOMAIN obs /\ obs[t].saw \subseteq seen[r]

\* Each replica shows what the type allows for the updates it has seen.
AbstractInv ==
  \A r \in Replica : \A o \in Object :
    Allowed(o, Value(o, state[r][o]),
            {t \in seen[r] : obs[t].object = o}, obs)

Execution == INSTANCE AbstractExecution WITH
  value <- [r \in Replica |-> Values(r)]

RefinesAbstractExecution == Execution!Spec

----------------------------------------------------------------------------
\* Reachability checks; each is expected to fail. Two runs of elements, each
\* typed by one replica that saw nothing of the other's, are read one after the
\* other.
RunOf(list, r) == {i \in DOMAIN list : list[i][1] = r}
IsWithoutGap(places) ==
  \A i, j \in places : \A k \in i .. j : k \in places
SawNothingOf(t, r) == \A u \in obs[t].saw : u[1] # r
DebugInterleavingPossible ==
  \A r \in Replica : \A list \in Lists :
    (\A i \in DOMAIN list : \A p \in Replica \ {list[i][1]} :
       SawNothingOf(list[i], p))
      => IsWithoutGap(RunOf(list, r))
DebugDiscarded ==
  \A r \in Replica : \A t \in seen[r] : LET o == obs[t].object IN
    (Schema[o] = "Rga" /\ obs[t].update.type = "insert") =>
      t \in DOMAIN state[r][o]

=============================================================================
