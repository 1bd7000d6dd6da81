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

Bounded ==
  /\ newest <= MaxVersion
  /\ \A r \in Reader : asked[r] <= MaxGets
  /\ \A c \in Cache : asked[c] <= MaxFills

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

=============================================================================
