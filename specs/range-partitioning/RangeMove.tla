----------------------------- MODULE RangeMove -----------------------------
(***************************************************************************)
(* A range of keys moves to another server while clients write to it.      *)
(* Clients and servers may go by old maps of who owns which range: Chang   *)
(* et al., "Bigtable", OSDI 2006, section 5.  A move is a copy, a          *)
(* catch-up, a short fence during which no server answers, and one commit  *)
(* at the map service, as in the chunk migration of MongoDB.  Requests     *)
(* carry the epoch of the range, as in TiKV.                               *)
(*                                                                         *)
(* This module follows one key, and so one range at a time.  A split or a  *)
(* merge only gives that range a new epoch.  SplitMerge.tla is about       *)
(* neighbouring ranges.                                                    *)
(*                                                                         *)
(* Messages may be lost, duplicated and late: a server can hear of any     *)
(* version of the map at any time, and a copy can arrive at any time after *)
(* it was sent.  Reads change nothing, so there is no action for them:     *)
(* NoOrphanServedInv says what a read would return.  Not modelled: the     *)
(* replication of the map service, and the retries of clients.             *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Server,
    First,       \* the first owner of the range
    Nobody,      \* no server
    MaxVersion,  \* a bound on the versions of the map
    MaxWrites    \* a bound on the writes

ASSUME First \in Server /\ Nobody \notin Server

VARIABLES
    map,     \* map[n]: version n of the map's entry for the range
    known,   \* known[s]: the newest version that s has heard of
    fenced,  \* the epochs that their owners have fenced
    data,    \* data[s]: the number of writes of the key that s has
    copies,  \* all copies of the key that were ever sent
    copied,  \* the new owners' acknowledgements: "I have this much"
    ready,   \* the epochs that their owners have reported as handed over
    asked    \* the epochs in requests that clients have sent

messages == <<copies, copied, ready, asked>>
vars == <<map, known, fenced, data, copies, copied, ready, asked>>

Last == Len(map)
Owner == map[Last].owner

\* Each version is a new epoch, except the one in which a move begins: for
\* clients nothing changes then.
Epoch(n) == IF map[n].to = Nobody THEN n ELSE n - 1

TypeOK ==
    /\ map \in Seq([owner : Server, to : Server \cup {Nobody}])
    /\ Last \in 1..MaxVersion
    /\ known \in [Server -> 1..Last]
    /\ fenced \subseteq 1..Last
    /\ data \in [Server -> 0..MaxWrites]
    /\ copies \subseteq [epoch : 1..Last, data : 1..MaxWrites]
    /\ copied \subseteq [epoch : 1..Last, data : 0..MaxWrites]
    /\ ready \subseteq 1..Last
    /\ asked \subseteq 1..Last

Init ==
    /\ map = <<[owner |-> First, to |-> Nobody]>>
    /\ known = [s \in Server |-> 1]
    /\ fenced = {}
    /\ data = [s \in Server |-> 0]
    /\ copies = {} /\ copied = {} /\ ready = {}
    /\ asked = {1}

----------------------------------------------------------------------------
(***************************************************************************)
(* The map service.  Each decision is one durable record.                  *)
(***************************************************************************)

Decide(owner, to) == Append(map, [owner |-> owner, to |-> to])

StartMove(s) ==
    /\ map[Last].to = Nobody
    /\ s # Owner
    /\ Last + 2 <= MaxVersion
    /\ map' = Decide(Owner, s)
    /\ UNCHANGED <<known, fenced, data, messages>>

\* The old owner has reported that it is fenced, and that the new owner has all
\* data.
Commit ==
    /\ map[Last].to # Nobody
    /\ Epoch(Last) \in ready
    /\ map' = Decide(map[Last].to, Nobody)
    /\ UNCHANGED <<known, fenced, data, messages>>

\* The move takes too long, because a server has crashed, say.  The range stays
\* where it is.  It needs a new epoch, since the old one may be fenced.
GiveUp ==
    /\ map[Last].to # Nobody
    /\ map' = Decide(Owner, Nobody)
    /\ UNCHANGED <<known, fenced, data, messages>>

\* One key sees only a new epoch when its range splits or merges.
\* SplitMerge.tla tells the two apart.
NewEpoch ==
    /\ Last < MaxVersion
    /\ map' = Decide(Owner, Nobody)
    /\ UNCHANGED <<known, fenced, data, messages>>

Split == map[Last].to = Nobody /\ NewEpoch
Merge == map[Last].to = Nobody /\ NewEpoch

----------------------------------------------------------------------------
(***************************************************************************)
(* The servers.  All that is here is durable, so a crash changes nothing.  *)
(***************************************************************************)

Owns(s) == map[known[s]].owner = s
Moves(s) == map[known[s]].to # Nobody
EpochAt(s) == Epoch(known[s])

\* A server goes by its own map, and does not ask the map service.
Serves(s) == Owns(s) /\ EpochAt(s) \notin fenced

\* A server deletes the data of ranges that it does not own and does not get.
Hear(s, n) ==
    /\ n > known[s]
    /\ known' = [known EXCEPT ![s] = n]
    /\ data' = IF s \in {map[n].owner, map[n].to} THEN data
               ELSE [data EXCEPT ![s] = 0]
    /\ UNCHANGED <<map, fenced, messages>>

\* First all data, then what was written since: the catch-up.
SendCopy(s) ==
    /\ Owns(s)
    /\ Moves(s)
    /\ data[s] > 0
    /\ copies' = copies \cup {[epoch |-> EpochAt(s), data |-> data[s]]}
    /\ UNCHANGED <<map, known, fenced, data, copied, ready, asked>>

\* A late copy does not replace a newer one.
TakeCopy(s, copy) ==
    /\ map[known[s]].to = s
    /\ EpochAt(s) = copy.epoch
    /\ copy.data > data[s]
    /\ data' = [data EXCEPT ![s] = copy.data]
    /\ UNCHANGED <<map, known, fenced, messages>>

\* s acknowledges a batch: it has at least n writes of the key.  The epoch says
\* that s knows of this move.  Otherwise s could still hear that an earlier move
\* to it was given up, and delete the data.
SendCopied(s, n) ==
    /\ map[known[s]].to = s
    /\ n <= data[s]
    /\ copied' = copied \cup {[epoch |-> EpochAt(s), data |-> n]}
    /\ UNCHANGED <<map, known, fenced, data, copies, ready, asked>>

\* From here on s answers no requests, until it owns a new epoch.  The fence is
\* durable: otherwise s would serve the range again after a restart.
Fence(s) ==
    /\ Serves(s)
    /\ Moves(s)
    /\ fenced' = fenced \cup {EpochAt(s)}
    /\ UNCHANGED <<map, known, data, messages>>

IsFenced(s) == EpochAt(s) \in fenced
IsCopied(s) == [epoch |-> EpochAt(s), data |-> data[s]] \in copied

\* The owner tells the map service that it may commit.
SendReady(s) ==
    /\ Owns(s)
    /\ IsFenced(s)
    /\ IsCopied(s)
    /\ ready' = ready \cup {EpochAt(s)}
    /\ UNCHANGED <<map, known, fenced, data, copies, copied, asked>>

\* The server compares the epoch of the request with its own.
Write(epoch) ==
    LET s == map[epoch].owner IN
    /\ epoch \in asked
    /\ Serves(s)
    /\ EpochAt(s) = epoch
    /\ data[s] < MaxWrites
    /\ data' = [data EXCEPT ![s] = @ + 1]
    /\ UNCHANGED <<map, known, fenced, messages>>

Restart(s) == UNCHANGED vars

----------------------------------------------------------------------------
\* A client sends a request.  It may arrive at any later time.
Ask(epoch) ==
    /\ epoch = Epoch(epoch)
    /\ asked' = asked \cup {epoch}
    /\ UNCHANGED <<map, known, fenced, data, copies, copied, ready>>

----------------------------------------------------------------------------
Next ==
    \/ Commit \/ GiveUp \/ Split \/ Merge
    \/ \E s \in Server :
        \/ StartMove(s) \/ SendCopy(s) \/ Fence(s) \/ SendReady(s)
        \/ Restart(s)
        \/ \E n \in 0..data[s] : SendCopied(s, n)
        \/ \E n \in 1..Last : Hear(s, n)
        \/ \E copy \in copies : TakeCopy(s, copy)
    \/ \E epoch \in 1..Last : Write(epoch) \/ Ask(epoch)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* Two servers never answer for the range at the same time.
OneOwnerInv == \A s, t \in Server : Serves(s) /\ Serves(t) => s = t

\* A server that answers has every acknowledged write.
NoOrphanServedInv == \A s \in Server : Serves(s) => data[s] = data[Owner]

\* The owner always has every acknowledged write, also right after a commit.
AckedAtOwnerProp == [][data'[map'[Len(map')].owner] >= data[Owner]]_vars

OneCopy == INSTANCE OneCopy WITH
    value <- data[Owner],
    readable <- {data[s] : s \in {t \in Server : Serves(t)}}

RefinesOneCopy == OneCopy!Spec

\* Messages are resent until they arrive, and servers come back after a crash.
Fairness ==
    /\ WF_vars(Commit)
    /\ WF_vars(Ask(Epoch(Last)))
    /\ \A s \in Server :
        /\ WF_vars(Hear(s, Last)) /\ WF_vars(SendCopy(s)) /\ WF_vars(Fence(s))
        /\ WF_vars(\E copy \in copies : TakeCopy(s, copy))
        /\ WF_vars(/\ known[s] = Last /\ data[s] = data[Owner]
                   /\ SendCopied(s, data[s]))
        /\ WF_vars(known[s] = Last /\ SendReady(s))

FairSpec == Spec /\ Fairness

\* A move that begins ends ...
MoveCompletesProp == map[Last].to # Nobody ~> map[Last].to = Nobody

\* ... and again and again a server serves an epoch that is asked for.  That
\* clients learn the newest epoch is assumed: see Ask in Fairness.
RouterEventuallyFreshProp ==
    []<>(\E s \in Server : Serves(s) /\ EpochAt(s) \in asked)

\* Expected to fail: for a moment no server answers, ...
DebugAlwaysServed == \E s \in Server : Serves(s)
\* ... and the old owner still has data when the new owner answers already.
DebugNoOrphan ==
    \A s \in Server : Serves(s) => \A t \in Server \ {s} : data[t] = 0

============================================================================
