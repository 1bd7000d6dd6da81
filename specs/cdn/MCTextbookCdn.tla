---------------------------- MODULE MCTextbookCdn ---------------------------
(***************************************************************************)
(* The tree and the bounds for model checking TextbookCdn, and the bugs    *)
(* that the Broken configurations put in place of an action.               *)
(***************************************************************************)
EXTENDS TextbookCdn

CONSTANTS
  MaxVersion,
  MaxGets,    \* of each reader
  MaxFills    \* of each cache

Tree ==
  [alice |-> "e1", carol |-> "e1", bob |-> "e2",
   e1 |-> "shield", e2 |-> "shield", shield |-> "origin"]

\* Without the shield, the edges ask the origin.
Parents ==
  [n \in Reader \cup Cache |-> IF Tree[n] \in Cache THEN Tree[n] ELSE Origin]

\* The copy from a cache's last fill does not expire. Otherwise the bound would
\* cut off the fair step that begins the next fill.
Bounded ==
  /\ newest <= MaxVersion
  /\ \A r \in Reader : asked[r] <= MaxGets
  /\ \A c \in Cache :
       /\ asked[c] <= MaxFills
       /\ asked[c] = MaxFills => copy[c] # None \/ waiting[c] # {}

\* Every request of a reader is answered, also one that was collapsed.
AnsweredProp ==
  \A r \in Reader, n \in 1..MaxGets :
    asked[r] >= n ~> \E m \in Sent("Response") : m.dest = r /\ m.id = n

\* A request that waits for a fill is answered by that fill. AnsweredProp would
\* accept it if only a later copy of the request were.
WaitersAnsweredProp ==
  [][\A c \in Cache : \A m \in waiting[c] \ waiting'[c] : IsAnswered(m)']_vars

-----------------------------------------------------------------------------
\* Every miss goes to the parent.
MissWithoutCollapsing(c, m) ==
  /\ m \in Sent("Request") /\ m.dest = c
  /\ copy[c] = None
  /\ m \notin waiting[c]
  /\ waiting' = [waiting EXCEPT ![c] = @ \cup {m}]
  /\ AskParent(c)
  /\ UNCHANGED <<newest, copy>>

\* Any response ends the fill.
FillFromAny(c, m) ==
  /\ m \in Sent("Response") /\ m.dest = c
  /\ waiting[c] # {}
  /\ copy' = [copy EXCEPT ![c] = m.version]
  /\ waiting' = [waiting EXCEPT ![c] = {}]
  /\ Answer(waiting[c], m.version)
  /\ UNCHANGED <<newest, asked>>

\* A request that arrives during a fill is dropped. The fill ends all the same.
Drop(c, m) ==
  /\ m \in Sent("Request") /\ m.dest = c
  /\ waiting[c] # {} /\ m \notin waiting[c]
  /\ messages' = messages \ {m}
  /\ UNCHANGED <<newest, copy, waiting, asked>>
=============================================================================
