---------------------------- MODULE DynamoQuorum ----------------------------
(***************************************************************************)
(* A replicated store without a leader: any quorum of replicas can serve   *)
(* an operation. DeCandia et al., "Dynamo", SOSP 2007, sections 4.3 to     *)
(* 4.7. A client asks all replicas and continues when enough have          *)
(* answered.                                                               *)
(*                                                                         *)
(* Strong operations are linearizable. A strong read writes back what it   *)
(* returns: Attiya, Bar-Noy and Dolev (1995). With several writers, a      *)
(* strong write must read first: Lynch and Shvartsman (1997). Weak writes  *)
(* are Dynamo's. A hint on a spare node counts for a replica that is       *)
(* unreachable, and concurrent writes are kept side by side.               *)
(*                                                                         *)
(* This is one key.  A replica knows which writes it has seen, and which   *)
(* of them no later write has replaced: these are siblings.  A message     *)
(* that was sent can arrive at any time, or never, or twice: that is loss, *)
(* duplication and reordering.  Replicas write to disk before they answer, *)
(* so a crash loses nothing.  If a client gives up or dies, its operation  *)
(* takes no more steps.                                                    *)
(*                                                                         *)
(* Not modelled: how replicas find out where they differ (MerkleSync.tla), *)
(* and which of several siblings is the newest.                            *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Replica,
    Write, Read,   \* the operations; each is done once, or never
    Strong,        \* the strong ones among them
    Delete,        \* the writes that delete
    ReadQuorum,    \* how many replicas must answer
    WriteQuorum,   \* how many must have a write, or what a strong read returns
    None

VARIABLES
    begun,     \* the operations that have begun ...
    ended,     \* ... and those that have ended
    answers,   \* what replicas have answered to operations
    view,      \* view[o]: the writes that o has seen, or None
    store,     \* store[n]: the entry of the replica n
    sent,      \* the entries in flight to replicas
    hint       \* hint[n]: the hint that a spare node keeps for n

vars == <<begun, ended, answers, view, store, sent, hint>>

Operation == Write \cup Read
Knowledge == [seen : SUBSET Write, siblings : SUBSET (Write \ Delete)]
EmptyEntry == [seen |-> {}, siblings |-> {}]

TypeOK ==
    /\ ended \subseteq begun /\ begun \subseteq Operation
    /\ answers \subseteq
        [operation : Operation, replica : Replica, known : Knowledge]
    /\ view \in [Operation -> SUBSET Write \cup {None}]
    /\ store \in [Replica -> Knowledge]
    /\ sent \subseteq Knowledge
    /\ hint \in [Replica -> Knowledge]

Init ==
    /\ begun = {}
    /\ ended = {}
    /\ answers = {}
    /\ view = [o \in Operation |-> None]
    /\ store = [n \in Replica |-> EmptyEntry]
    /\ sent = {}
    /\ hint = [n \in Replica |-> EmptyEntry]

\* A write that one side has seen but does not keep was replaced there.
Join(all) ==
    LET seen == UNION {known.seen : known \in all}
        Survives(w) == \A known \in all :
            w \in known.seen => w \in known.siblings
    IN  [seen |-> seen, siblings |-> {w \in seen \ Delete : Survives(w)}]

\* The replicas that have seen all of these writes, without and with hints.
Holders(seen) == {n \in Replica : seen \subseteq store[n].seen}
HoldersWithHints(seen) ==
    {n \in Replica : seen \subseteq store[n].seen \cup hint[n].seen}

----------------------------------------------------------------------------
(***************************************************************************)
(* Operations.                                                             *)
(***************************************************************************)
Begin(o) ==
    /\ o \in (Strong \cup Read) \ begun
    /\ begun' = begun \cup {o}
    /\ UNCHANGED <<ended, answers, view, store, sent, hint>>

\* A weak write replaces what its client has read, or nothing.
Context == {{}} \cup {view[r] : r \in ended \cap Read}

BeginWeak(w, context) ==
    /\ w \in Write \ (Strong \cup begun)
    /\ context \in Context
    /\ begun' = begun \cup {w}
    /\ view' = [view EXCEPT ![w] = context]
    /\ UNCHANGED <<ended, answers, store, sent, hint>>

\* Enough replicas have answered.  A read then sends what it has found to the
\* replicas: read repair.  It need not do so if all answers were the same, and
\* for a strong read, if they came from WriteQuorum replicas.  Nor need it send
\* a deletion that all replicas have seen: they may have forgotten the key.
Gather(o, heard) ==
    /\ heard \subseteq {a \in answers : a.operation = o}
    /\ Cardinality(heard) = ReadQuorum
    /\ Cardinality({a.replica : a \in heard}) = ReadQuorum
    /\ view[o] = None
    /\ LET known == Join({a.known : a \in heard})
           whole == {a \in heard : a.known = known}
           enough == IF o \in Strong THEN WriteQuorum ELSE 0
           isReplicated == whole = heard /\ Cardinality(whole) >= enough
           isStableDelete == known.siblings = {} /\ known.seen # {}
                             /\ Holders(known.seen) = Replica
       IN  /\ view' = [view EXCEPT ![o] = known.seen]
           /\ \/ sent' = sent /\ (o \in Write \/ isReplicated \/ isStableDelete)
              \/ sent' = sent \cup {known} /\ o \in Read /\ ~isReplicated
    /\ UNCHANGED <<begun, ended, answers, store, hint>>

\* A strong read waits until WriteQuorum replicas have what it returns.  Then
\* the next strong read cannot miss it.
EndRead(r) ==
    /\ r \in Read \ ended
    /\ view[r] # None
    /\ r \in Strong => Cardinality(Holders(view[r])) >= WriteQuorum
    /\ ended' = ended \cup {r}
    /\ UNCHANGED <<begun, answers, view, store, sent, hint>>

\* A hint counts for a weak write, and never for a strong one.
EndWrite(w) ==
    /\ w \in Write \ ended
    /\ w \in Strong => Cardinality(Holders({w})) >= WriteQuorum
    /\ w \notin Strong => Cardinality(HoldersWithHints({w})) >= WriteQuorum
    /\ ended' = ended \cup {w}
    /\ UNCHANGED <<begun, answers, view, store, sent, hint>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Replicas.                                                               *)
(***************************************************************************)
Answer(n, o) ==
    /\ o \in (Strong \cup Read) \cap begun
    /\ answers' = answers \cup
        {[operation |-> o, replica |-> n, known |-> store[n]]}
    /\ UNCHANGED <<begun, ended, view, store, sent, hint>>

\* One replica creates the new version.  It replaces what its writer has seen.
\* A client asks only one replica for this, so no other has the write yet.
Create(n, w) ==
    /\ view[w] # None
    /\ w \in Strong => \E a \in answers : a.operation = w /\ a.replica = n
    /\ \A m \in Replica : w \notin store[m].seen
    /\ store' = [store EXCEPT ![n] =
        [seen     |-> @.seen \cup view[w] \cup {w},
         siblings |-> (@.siblings \ view[w]) \cup ({w} \ Delete)]]
    /\ UNCHANGED <<begun, ended, answers, view, sent, hint>>

\* Replication: n sends its entry to the others, for a new write or in
\* anti-entropy.
Tell(n) ==
    /\ store[n] # EmptyEntry
    /\ sent' = sent \cup {store[n]}
    /\ UNCHANGED <<begun, ended, answers, view, store, hint>>

Store(n, known) ==
    /\ known \in sent
    /\ store' = [store EXCEPT ![n] = Join({@, known})]
    /\ UNCHANGED <<begun, ended, answers, view, sent, hint>>

\* The whole state of a replica is on its disk.
Crash == UNCHANGED vars

----------------------------------------------------------------------------
(***************************************************************************)
(* Hinted handoff: spare nodes keep weak writes for replicas that are      *)
(* unreachable.                                                            *)
(***************************************************************************)
KeepHint(n, known) ==
    /\ known \in sent
    /\ known.seen \ Strong # {}
    /\ hint' = [hint EXCEPT ![n] = Join({@, known})]
    /\ UNCHANGED <<begun, ended, answers, view, store, sent>>

HandOff(n) ==
    /\ hint[n] # EmptyEntry
    /\ sent' = sent \cup {hint[n]}
    /\ UNCHANGED <<begun, ended, answers, view, store, hint>>

\* The replica has acknowledged all of it.
DropHint(n) ==
    /\ hint[n] # EmptyEntry
    /\ hint[n].seen \subseteq store[n].seen
    /\ hint' = [hint EXCEPT ![n] = EmptyEntry]
    /\ UNCHANGED <<begun, ended, answers, view, store, sent>>

----------------------------------------------------------------------------
Next ==
    \/ \E o \in Operation :
        \/ Begin(o)
        \/ \E heard \in SUBSET {a \in answers : a.operation = o} :
            Gather(o, heard)
    \/ \E r \in Read : EndRead(r)
    \/ \E w \in Write :
        EndWrite(w) \/ \E context \in Context : BeginWeak(w, context)
    \/ \E n \in Replica :
        \/ \E o \in Operation : Answer(n, o)
        \/ \E w \in Write : Create(n, w)
        \/ Tell(n) \/ HandOff(n) \/ DropHint(n)
        \/ \E known \in sent : Store(n, known) \/ KeepHint(n, known)
    \/ Crash

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* A write stays until another one replaces it, whose writer had seen it.
Replaced(w, seen) == \E v \in seen : w \in view[v]
NoLostSiblingInv ==
    \A n \in Replica : store[n].siblings =
        {w \in store[n].seen \ Delete : ~Replaced(w, store[n].seen)}

\* A replica remembers every write that it has seen, so a deleted value does
\* not come back.
NoResurrectionProp ==
    [][\A n \in Replica : store[n].seen \subseteq store'[n].seen]_vars

\* Once a write has ended, WriteQuorum nodes have it, and they keep it.
DurableInv ==
    \A w \in ended \cap Write :
        Cardinality(HoldersWithHints({w})) >= WriteQuorum

============================================================================
