-------------------------- MODULE SnapshotTransfer --------------------------
(***************************************************************************)
(* How a follower collects the chunks of a snapshot (paper, figure 13).    *)
(* In Raft.tla a snapshot is one message.                                  *)
(*                                                                         *)
(* A snapshot is known by its index. Equal snapshots have equal content,   *)
(* so it does not matter who sends a chunk. Chunks may be lost, repeated   *)
(* and reordered, and those of several snapshots may be in flight.         *)
(*                                                                         *)
(* Not modelled: terms, flow control, and the last chunk, with which       *)
(* Raft!HandleInstallSnapshotRequest takes over.                           *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Server,
  Chunk     \* the possible chunks, each with index, offset and data

VARIABLES
  chunks,   \* every chunk ever sent
  held      \* held[s]: the part of one snapshot that s has collected

vars == <<chunks, held>>

Nothing == [index |-> 0, data |-> << >>]

TypeOK ==
  /\ \A c \in chunks : c \in Chunk
  /\ held \in [Server -> [index : Nat, data : Seq(Nat)]]

Init ==
  /\ chunks = {}
  /\ held = [s \in Server |-> Nothing]

SendChunk(c) ==
  /\ chunks' = chunks \cup {c}
  /\ UNCHANGED held

\* The chunks of another snapshot are discarded.
HeldOf(s, index) == IF held[s].index = index THEN held[s].data ELSE << >>

\* Only the next chunk in order is appended.
ReceiveChunk(s, c) ==
  /\ LET before == HeldOf(s, c.index)
         after == IF c.offset = Len(before) THEN before \o c.data ELSE before
     IN  held' = [held EXCEPT ![s] = [index |-> c.index, data |-> after]]
  /\ UNCHANGED chunks

\* The server has installed a snapshot, or has crashed.
Discard(s) ==
  /\ held' = [held EXCEPT ![s] = Nothing]
  /\ UNCHANGED chunks

Next ==
  \/ \E c \in Chunk : SendChunk(c)
  \/ \E s \in Server : Discard(s) \/ \E c \in chunks : ReceiveChunk(s, c)

Spec == Init /\ [][Next]_vars

\* All data that a server holds was sent for this offset of this snapshot.
OneSnapshotInv ==
  \A s \in Server : \A i \in DOMAIN held[s].data :
    \E c \in chunks :
      /\ c.index = held[s].index
      /\ i - c.offset \in DOMAIN c.data
      /\ c.data[i - c.offset] = held[s].data[i]
=============================================================================
