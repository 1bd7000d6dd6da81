---------------------------- MODULE TextbookCrdt ----------------------------
(***************************************************************************)
(* State-based conflict-free replicated data types (CRDTs). Shapiro,       *)
(* Preguica, Baquero and Zawirski, INRIA RR-7506, 2011.                    *)
(*                                                                         *)
(* Each replica applies updates to its own state, and asks no other. From  *)
(* time to time it sends its whole state to the others, which merge it     *)
(* into theirs. The replicas converge if the states are partially ordered, *)
(* an update only moves a state up, and a merge gives the least upper      *)
(* bound of two states. Such an order is a join semilattice.               *)
(*                                                                         *)
(* The replicated object is a document, made of two CRDTs. Its title is a  *)
(* last-writer-wins register, and the number of its edits is a grow-only   *)
(* counter.                                                                *)
(*                                                                         *)
(* A message that was sent may arrive at any later time, twice, or never.  *)
(* The state is durable, so a crash changes nothing. A read returns the    *)
(* replica's own state, and needs no action.                               *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
  Replica,
  Rank,     \* Rank[r]: the place of r in an order on which all replicas agree
  Title,    \* the possible titles
  None

ASSUME \A r, s \in Replica : Rank[r] = Rank[s] => r = s

VARIABLES
  edits,    \* edits[r]: the counter at replica r
  title,    \* title[r]: the register at replica r
  messages  \* every message that was ever sent

vars == <<edits, title, messages>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* The grow-only counter (G-Counter). One number would not do: if two      *)
(* replicas go from 0 to 1, no merge can tell that from one increment that *)
(* has arrived twice. So each replica counts in an entry of its own, and   *)
(* the counter's value is the sum of the entries.                          *)
(***************************************************************************)
Counter == [Replica -> Nat]

Zero == [r \in Replica |-> 0]

Incremented(counter, r) == [counter EXCEPT ![r] = @ + 1]

\* Only r raises the entry of r, so the larger of two copies is the newer one.
MergedCounters(a, b) == [r \in Replica |-> IF a[r] > b[r] THEN a[r] ELSE b[r]]

-----------------------------------------------------------------------------
(***************************************************************************)
(* The last-writer-wins (LWW) register. It holds a value with its          *)
(* timestamp: a Lamport time, and the writer. Of two concurrent writes,    *)
(* one is discarded.                                                       *)
(***************************************************************************)
Blank == [value |-> None, time |-> 0, writer |-> None]

Register == [value : Title, time : Nat, writer : Replica] \cup {Blank}

\* A write is later than the one that it replaces. With the time of a wall clock
\* that is behind, it would lose against the value that it was meant to replace.
Written(register, r, value) ==
  [value |-> value, time |-> register.time + 1, writer |-> r]

\* Concurrent writes can have the same time. Every replica must break that tie
\* in the same way.
IsLater(a, b) ==
  \/ a.time > b.time
  \/ a.time = b.time /\ a # Blank /\ Rank[a.writer] > Rank[b.writer]

MergedRegisters(a, b) == IF IsLater(b, a) THEN b ELSE a

-----------------------------------------------------------------------------
(***************************************************************************)
(* The replicas. This part is the same for every state-based CRDT.         *)
(***************************************************************************)
TypeOK ==
  /\ edits \in [Replica -> Counter]
  /\ title \in [Replica -> Register]
  /\ \A m \in messages : m.edits \in Counter /\ m.title \in Register

Init ==
  /\ edits = [r \in Replica |-> Zero]
  /\ title = [r \in Replica |-> Blank]
  /\ messages = {}

\* An update has no guard, so a replica stays available during a partition.
Edit(r, value) ==
  /\ edits' = [edits EXCEPT ![r] = Incremented(@, r)]
  /\ title' = [title EXCEPT ![r] = Written(@, r, value)]
  /\ UNCHANGED messages

\* The whole state is sent, so a later message makes up for a lost one.
Broadcast(r) ==
  /\ messages' = messages \cup
       {[type |-> "State", source |-> r, dest |-> peer,
         edits |-> edits[r], title |-> title[r]] : peer \in Replica \ {r}}
  /\ UNCHANGED <<edits, title>>

\* Nothing tests whether m is old or a duplicate. Merging it does no harm.
Merge(r, m) ==
  /\ m \in messages /\ m.dest = r
  /\ edits' = [edits EXCEPT ![r] = MergedCounters(@, m.edits)]
  /\ title' = [title EXCEPT ![r] = MergedRegisters(@, m.title)]
  /\ UNCHANGED messages

Next ==
  \E r \in Replica :
    \/ \E value \in Title : Edit(r, value)
    \/ Broadcast(r)
    \/ \E m \in messages : Merge(r, m)

Spec == Init /\ [][Next]_vars

\* Replicas keep sending, and messages get through.
Fairness ==
  \A r \in Replica :
    WF_vars(Broadcast(r)) /\ WF_vars(\E m \in messages : Merge(r, m))

FairSpec == Spec /\ Fairness

-----------------------------------------------------------------------------
(***************************************************************************)
(* Properties. The first and the last are together called strong eventual  *)
(* consistency.                                                            *)
(***************************************************************************)
\* Replicas that have seen the same edits show the same title, in whatever order
\* they saw them. The counter, read as a version vector, says which those are.
StrongConvergenceInv ==
  \A r, s \in Replica : edits[r] = edits[s] => title[r] = title[s]

\* No replica counts more edits of r than r has made.
CountedOnceInv == \A r, s \in Replica : edits[s][r] <= edits[r][r]

\* A state only moves up in the order: the old one adds nothing to the new one.
MonotonicProp ==
  [][\A r \in Replica :
       /\ MergedCounters(edits[r], edits'[r]) = edits'[r]
       /\ MergedRegisters(title[r], title'[r]) = title'[r]]_vars

\* If the edits stop, every replica comes to see all of them.
EventualDeliveryProp == <>[](\A r, s \in Replica : edits[r] = edits[s])

=============================================================================
