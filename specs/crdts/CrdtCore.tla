------------------------------- MODULE CrdtCore -------------------------------
(***************************************************************************)
(* Replicas apply updates without coordination, and merge what they        *)
(* receive from others.  That gives strong eventual consistency (Shapiro,  *)
(* Preguica, Baquero and Zawirski, SSS 2011).  They send whole states, or  *)
(* the deltas that a peer seems to lack (Almeida, Shoker and Baquero, JPDC *)
(* 2018).  The data types are in CrdtTypes.tla.                            *)
(*                                                                         *)
(* `net` only grows: a message that was sent may arrive at any time,       *)
(* again, or never.  That models loss, duplication, reordering, delay and  *)
(* partitions.                                                             *)
(*                                                                         *)
(* An update is durable before it is visible.  A restarted replica cannot  *)
(* know whether its disk is an old backup, so it needs a new incarnation   *)
(* from outside (Begin).  Until then it merges and sends, but makes no     *)
(* updates.                                                                *)
(*                                                                         *)
(* Not modelled: reads, which change nothing; pings, which only delay      *)
(* sending; and the eviction of deltas (DeltaBuffer.tla).                  *)
(***************************************************************************)
EXTENDS CrdtTypes, Integers, Sequences

CONSTANTS
  Replica,
  Deltas,       \* whether deltas are kept and sent, or states alone
  UpdatesMax,   \* updates in one incarnation of a replica
  OpsMax,       \* updates that any replica has seen
  MaxCrash,
  MaxRestore

VARIABLES
  state,        \* what each replica stores, object by object
  seen,         \* the tags of the updates that each has seen
  buffer,       \* the individual deltas that each keeps
  known,        \* each replica's knowledge of what another has seen
  net,          \* every message that was ever sent
  mode,         \* "down"; "nameless": up, without an incarnation; "named"
  crashes,      \* of each replica
  saved,        \* the backups of each replica's disk, oldest first
  restores      \* of old backups, of all replicas

diskVars == <<state, seen, buffer>>
faultVars == <<crashes, saved, restores>>
vars == <<state, seen, buffer, known, net, mode, crashes, saved, restores>>

Peer(r) == Replica \ {r}
Store(r) == [state |-> state[r], seen |-> seen[r]]
Durable(r) == [state |-> state[r], seen |-> seen[r], buffer |-> buffer[r]]

----------------------------------------------------------------------------
(***************************************************************************)
(* Updates.                                                                *)
(***************************************************************************)
Incarnation(r) == crashes[r] + 1

Begin(r) ==
  /\ mode[r] = "nameless"
  /\ mode' = [mode EXCEPT ![r] = "named"]
  /\ UNCHANGED <<diskVars, known, net, faultVars>>

\* The tag (dot) of r's next update, which is unique.
NextTag(r) ==
  LET own == {t \in seen[r] : t[1] = r /\ t[2] = Incarnation(r)}
  IN  <<r, Incarnation(r), Cardinality(own) + 1>>

DeltaOf(r, o, u) ==
  LET event == [tag |-> NextTag(r), lamport |-> Cardinality(seen[r]) + 1]
      made == Mutate(o, state[r][o], u, event)
  IN  [tag |-> event.tag, state |-> made.state, covers |-> made.covers]

MayUpdate(r) ==
  /\ NextTag(r)[3] <= UpdatesMax
  /\ Cardinality(UNION {seen[q] : q \in Replica}) < OpsMax

Update(r, o, u) ==
  /\ mode[r] = "named"
  /\ MayUpdate(r)
  /\ u \in Updates(o, state[r][o])
  /\ LET delta == DeltaOf(r, o, u)
         after == WithDeltas(Store(r), Only(o, delta))
     IN  /\ state' = [state EXCEPT ![r] = after.state]
         /\ seen' = [seen EXCEPT ![r] = after.seen]
         /\ buffer' =
              IF Deltas THEN [buffer EXCEPT ![r][o] = @ \cup {delta}]
              ELSE buffer
  /\ UNCHANGED <<known, net, mode, faultVars>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Anti-entropy. A replica sends each peer the deltas that it seems to     *)
(* lack. A message without deltas is an acknowledgement. The whole state   *)
(* is sent where deltas do not suffice, and periodically.                  *)
(***************************************************************************)
Missing(r, p) == seen[r] \ known[r][p]

Group(r, p) == Unseen(buffer[r], known[r][p])

\* A peer that has seen the deletion of an element may have discarded it, and
\* then nothing can be inserted after it there.
HasLiveParent(r, p, o, d) ==
  Schema[o] = "Rga" =>
    \A t \in DOMAIN d.state :
      LET parent == d.state[t].parent
          here == state[r][o]
      IN  \/ d.state[t].deleted # {}
          \/ parent = Root
          \/ /\ parent \in DOMAIN here
             /\ here[parent].deleted \cap known[r][p] = {}

CanDelta(r, p) ==
  /\ Deltas
  /\ Missing(r, p) \subseteq TagsOf(buffer[r])
  /\ \A o \in Object : \A d \in Group(r, p)[o] : HasLiveParent(r, p, o, d)

\* For models that bound how much is sent, and when whole states are.
WithinNetBound(m) == TRUE
MaySend(r) == TRUE

StateMessage(r) ==
  [type |-> "State", source |-> r, state |-> state[r], seen |-> seen[r]]

\* A state may come with deltas, to be relayed to a third replica.
StateFor(r, p) ==
  IF Peer(r) = {p} \/ Group(r, p) = NoDeltas THEN StateMessage(r)
  ELSE [type |-> "State", source |-> r, state |-> state[r], seen |-> seen[r],
        deltas |-> Group(r, p)]

StateMessages(r) == {StateMessage(r)} \cup {StateFor(r, p) : p \in Peer(r)}

Send(r) ==
  /\ mode[r] # "down"
  /\ MaySend(r)
  /\ \E m \in StateMessages(r) : WithinNetBound(m) /\ net' = net \cup {m}
  /\ UNCHANGED <<diskVars, known, mode, faultVars>>

DeltaMessage(r, p) ==
  [type |-> "Delta", source |-> r, since |-> seen[r] \cap known[r][p],
   deltas |-> Group(r, p)]

DeltaSend(r, p) ==
  /\ mode[r] # "down"
  /\ p \in Peer(r)
  /\ CanDelta(r, p)
  /\ WithinNetBound(DeltaMessage(r, p))
  /\ net' = net \cup {DeltaMessage(r, p)}
  /\ UNCHANGED <<diskVars, known, mode, faultVars>>

\* The causal context of m's sender.
SeenBy(m) ==
  IF m.type = "State" THEN m.seen ELSE m.since \cup TagsOf(m.deltas)

\* The store of r after it has merged m.
Joined(r, m) ==
  IF m.type = "State"
  THEN JoinStores(Store(r), [state |-> m.state, seen |-> m.seen])
  ELSE WithDeltas(Store(r), m.deltas)

\* A delta is merged only if the receiver has seen its causal past, and has the
\* parent of each inserted element.
CanMerge(r, m, after) ==
  m.type = "State" \/ (m.since \subseteq seen[r] /\ IsRootedStore(after))

NewDeltas(r, m) ==
  IF "deltas" \in DOMAIN m THEN Unseen(m.deltas, seen[r]) ELSE NoDeltas

\* Any message that was ever sent. One that cannot be merged only updates known.
Merge(r, m) ==
  /\ mode[r] # "down"
  /\ m \in net
  /\ m.source # r
  /\ LET after == Joined(r, m)
     IN  IF CanMerge(r, m, after)
         THEN /\ state' = [state EXCEPT ![r] = after.state]
              /\ seen' = [seen EXCEPT ![r] = after.seen]
              /\ LET new == NewDeltas(r, m)
                 IN  buffer' = [buffer EXCEPT ![r] =
                       [o \in Object |-> @[o] \cup new[o]]]
         ELSE UNCHANGED diskVars
  /\ known' = IF Deltas THEN [known EXCEPT ![r][m.source] = SeenBy(m)]
              ELSE known
  /\ UNCHANGED <<net, mode, faultVars>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Garbage collection. An update is stable when all replicas are known to  *)
(* have seen it, and all that they had seen then has arrived here. Stable  *)
(* deltas need not be sent, and stable deletions need no tombstones.       *)
(***************************************************************************)
StableTags(r) ==
  {t \in seen[r] :
    \A p \in Peer(r) : t \in known[r][p] /\ known[r][p] \subseteq seen[r]}

GcCausallyStable(r) ==
  /\ mode[r] # "down"
  /\ LET stable == StableTags(r)
         rest == [o \in Object |-> Discard(o, state[r][o], stable)]
         kept == Unseen(buffer[r], stable)
     IN  /\ rest # state[r] \/ kept # buffer[r]
         /\ state' = [state EXCEPT ![r] = rest]
         /\ buffer' = [buffer EXCEPT ![r] = kept]
  /\ UNCHANGED <<seen, known, net, mode, faultVars>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Crashes, backups, and disks that are old backups.                       *)
(***************************************************************************)
NoKnowledge == [p \in Replica |-> {}]

Total(f) == RGA!Sum(f, Replica)

\* A crash loses the contexts of the peers. The store is durable.
Crash(r) ==
  /\ mode[r] # "down"
  /\ Total(crashes) < MaxCrash
  /\ mode' = [mode EXCEPT ![r] = "down"]
  /\ crashes' = [crashes EXCEPT ![r] = @ + 1]
  /\ known' = [known EXCEPT ![r] = NoKnowledge]
  /\ UNCHANGED <<diskVars, net, saved, restores>>

Restart(r) ==
  /\ mode[r] = "down"
  /\ mode' = [mode EXCEPT ![r] = "nameless"]
  /\ UNCHANGED <<diskVars, known, net, faultVars>>

LastSaved(r) == saved[r][Len(saved[r])]

\* Backups of a disk that will never be needed are not distinguished.
Snapshot(r) ==
  /\ restores < MaxRestore
  /\ LastSaved(r) # Durable(r)
  /\ saved' = [saved EXCEPT ![r] = Append(@, Durable(r))]
  /\ UNCHANGED <<diskVars, known, net, mode, crashes, restores>>

RestoreOldBackup(r, k) ==
  /\ mode[r] = "down"
  /\ restores < MaxRestore
  /\ k \in DOMAIN saved[r]
  /\ saved[r][k] # Durable(r)
  /\ state' = [state EXCEPT ![r] = saved[r][k].state]
  /\ seen' = [seen EXCEPT ![r] = saved[r][k].seen]
  /\ buffer' = [buffer EXCEPT ![r] = saved[r][k].buffer]
  /\ restores' = restores + 1
  /\ saved' = IF restores' = MaxRestore THEN [q \in Replica |-> << >>]
              ELSE [saved EXCEPT ![r] = SubSeq(@, 1, k)]
  /\ UNCHANGED <<known, net, mode, crashes>>

----------------------------------------------------------------------------
NewDisk == [state |-> Empty.state, seen |-> {}, buffer |-> NoDeltas]

InitAs(first) ==
  /\ state = [r \in Replica |-> NewDisk.state]
  /\ seen = [r \in Replica |-> NewDisk.seen]
  /\ buffer = [r \in Replica |-> NewDisk.buffer]
  /\ known = [r \in Replica |-> NoKnowledge]
  /\ net = {}
  /\ mode = [r \in Replica |-> first]
  /\ crashes = [r \in Replica |-> 0]
  /\ saved = [r \in Replica |-> IF MaxRestore = 0 THEN << >> ELSE <<NewDisk>>]
  /\ restores = 0

Init == InitAs("nameless")

Sync(r) == Send(r) \/ \E p \in Peer(r) : DeltaSend(r, p)
Learn(r) == \E m \in net : Merge(r, m)
Faults(r) ==
  Crash(r) \/ \E k \in DOMAIN saved[r] : RestoreOldBackup(r, k)

\* Everything but updates.
NonUpdate(r) ==
  Begin(r) \/ Sync(r) \/ Learn(r) \/ GcCausallyStable(r) \/ Restart(r)
    \/ Snapshot(r) \/ Faults(r)

Change(r) ==
  \E o \in Object : \E u \in Updates(o, state[r][o]) : Update(r, o, u)

Next == \E r \in Replica : Change(r) \/ NonUpdate(r)

Spec == Init /\ [][Next]_vars

=============================================================================
