---------------------------- MODULE ExtentStream ----------------------------
(***************************************************************************)
(* One extent of the stream layer (Calder et al., "Windows Azure Storage", *)
(* SOSP 2011, section 4.3). One writer appends blocks, each to all         *)
(* replicas. After a failure the extent is sealed: replicas are fenced,    *)
(* and the smallest length among those that answer becomes final.          *)
(*                                                                         *)
(* A block is its number, since the writer never gives a number to other   *)
(* bytes. There are no messages: a step that never happens is a lost       *)
(* message or a node that is down. All variables are durable or have been  *)
(* sent, so a crash is a stuttering step. The manager is assumed to be     *)
(* linearizable, so one seal wins.                                         *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Node,
    Copies,      \* the number of replicas
    MaxBlock,
    MaxDamage    \* how many blocks may be damaged at one time

ASSUME Copies \in 1..Cardinality(Node)

VARIABLES
    replicas,    \* the nodes that the writer appends to
    sent,        \* the number of blocks that the writer has sent
    acked,       \* the number of blocks that the writer relies on
    length,      \* length[n]: the number of blocks that node n has stored
    confirmed,   \* confirmed[n]: how many of them it has acknowledged
    fenced,      \* the nodes that take no more appends
    sealedBy,    \* the replicas whose lengths decided the seal
    sealedAt,    \* the final length, once sealedBy is not empty
    adopted,     \* the nodes that know the final length
    damaged,     \* pairs of a node and a block that fails its checksum there
    collected

writer == <<replicas, sent, acked>>
seal == <<sealedBy, sealedAt>>
vars == <<writer, length, confirmed, fenced, seal, adopted, damaged, collected>>

Min(S) == CHOOSE x \in S : \A y \in S : x <= y
IsSealed == sealedBy # {}

TypeOK ==
  /\ replicas \subseteq Node /\ sealedBy \subseteq replicas
  /\ sent \in 0..MaxBlock /\ acked \in 0..sent /\ sealedAt \in 0..sent
  /\ length \in [Node -> 0..sent] /\ confirmed \in [Node -> 0..sent]
  /\ fenced \subseteq Node /\ adopted \subseteq Node
  /\ \A d \in damaged : d[1] \in Node /\ d[2] \in 1..length[d[1]]
  /\ collected \in BOOLEAN

None == [n \in Node |-> 0]

Init ==
  /\ replicas = {} /\ sent = 0 /\ acked = 0
  /\ length = None /\ confirmed = None /\ fenced = {} /\ adopted = {}
  /\ sealedBy = {} /\ sealedAt = 0 /\ damaged = {} /\ collected = FALSE

-----------------------------------------------------------------------------
\* Appending.  The writer does not notice a seal, and may go on for ever.
\* Any number of blocks may be in flight.  A replica stores them in order, and
\* the writer relies on a block only when every replica has acknowledged it.

Create(R) ==
  /\ replicas = {} /\ ~collected
  /\ Cardinality(R) = Copies
  /\ replicas' = R
  /\ UNCHANGED <<sent, acked, length, confirmed, fenced, seal, adopted,
                 damaged, collected>>

AppendBlock ==
  /\ replicas # {}
  /\ sent < MaxBlock
  /\ sent' = sent + 1
  /\ UNCHANGED <<replicas, acked, length, confirmed, fenced, seal, adopted,
                 damaged, collected>>

TakesAppends(n) == n \in replicas \ fenced

Store(n) ==
  /\ TakesAppends(n)
  /\ length[n] < sent
  /\ length' = [length EXCEPT ![n] = @ + 1]
  /\ UNCHANGED <<writer, confirmed, fenced, seal, adopted, damaged, collected>>

Confirm(n) ==
  /\ TakesAppends(n)
  /\ confirmed[n] < length[n]
  /\ \E i \in (confirmed[n] + 1)..length[n] :
       confirmed' = [confirmed EXCEPT ![n] = i]
  /\ UNCHANGED <<writer, length, fenced, seal, adopted, damaged, collected>>

IsEnough(S) == S = replicas

Acknowledge ==
  /\ acked < sent
  /\ IsEnough({n \in replicas : confirmed[n] > acked})
  /\ acked' = acked + 1
  /\ UNCHANGED <<replicas, sent, length, confirmed, fenced, seal, adopted,
                 damaged, collected>>

-----------------------------------------------------------------------------
\* Sealing.  One replica is enough, because an append needs all of them.

Fence(n) ==
  /\ n \in replicas \ fenced
  /\ fenced' = fenced \cup {n}
  /\ UNCHANGED <<writer, length, confirmed, seal, adopted, damaged, collected>>

FinalLength(Q) == Min({length[n] : n \in Q})

Seal(Q) ==
  /\ ~IsSealed
  /\ Q # {} /\ Q \subseteq fenced
  /\ sealedBy' = Q
  /\ sealedAt' = FinalLength(Q)
  /\ UNCHANGED <<writer, length, confirmed, fenced, adopted, damaged,
                 collected>>

Cut(n) == Min({length[n], sealedAt})

\* A replica that comes back, or a node that is to replace one.
Adopt(n) ==
  /\ IsSealed /\ n \notin adopted
  /\ adopted' = adopted \cup {n}
  /\ fenced' = fenced \cup {n}
  /\ length' = [length EXCEPT ![n] = Cut(n)]
  /\ damaged' = {d \in damaged : d[1] # n \/ d[2] <= Cut(n)}
  /\ UNCHANGED <<writer, confirmed, seal, collected>>

-----------------------------------------------------------------------------
\* Repair and collection.

IsReadable(i) == \E n \in Node : length[n] >= i /\ <<n, i>> \notin damaged

Copy(n) ==
  /\ n \in adopted /\ length[n] < sealedAt
  /\ IsReadable(length[n] + 1)
  /\ length' = [length EXCEPT ![n] = @ + 1]
  /\ UNCHANGED <<writer, confirmed, fenced, seal, adopted, damaged, collected>>

Repair(n, i) ==
  /\ <<n, i>> \in damaged
  /\ IsReadable(i)
  /\ damaged' = damaged \ {<<n, i>>}
  /\ UNCHANGED <<writer, length, confirmed, fenced, seal, adopted, collected>>

\* BlobIndex says when.  What happens to the extent later does not matter.
Collect ==
  /\ IsSealed
  /\ collected' = TRUE
  /\ replicas' = {} /\ sent' = 0 /\ acked' = 0
  /\ length' = None /\ confirmed' = None /\ fenced' = {} /\ adopted' = {}
  /\ sealedBy' = {} /\ sealedAt' = 0 /\ damaged' = {}

Rot(n, i) ==
  /\ i <= length[n] /\ Cardinality(damaged) < MaxDamage
  /\ damaged' = damaged \cup {<<n, i>>}
  /\ UNCHANGED <<writer, length, confirmed, fenced, seal, adopted, collected>>

Next ==
  \/ \E R \in SUBSET Node : Create(R) \/ Seal(R)
  \/ AppendBlock \/ Acknowledge \/ Collect
  \/ \E n \in Node :
       \/ Store(n) \/ Confirm(n) \/ Fence(n) \/ Adopt(n) \/ Copy(n)
       \/ \E i \in 1..sent : Repair(n, i) \/ Rot(n, i)

Fairness ==
  /\ WF_vars(\E Q \in SUBSET Node : Seal(Q))
  /\ \A n \in Node :
       /\ WF_vars(n \in replicas /\ Adopt(n))
       /\ WF_vars(\E i \in 1..acked : Repair(n, i))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

-----------------------------------------------------------------------------
\* Every acknowledged block is within the sealed length, also one that is
\* acknowledged after the seal.
AckedSurviveSealInv == IsSealed => acked <= sealedAt

\* Every replica has every acknowledged block.
AckedEverywhereInv == \A n \in replicas : length[n] >= acked

\* The replicas that decided the seal have the whole extent, and no node that
\* knows the seal has more: complete replicas are identical.
SealedReplicasInv ==
  /\ \A n \in sealedBy : length[n] >= sealedAt
  /\ \A n \in adopted : length[n] <= sealedAt

\* The seal never changes, and a fenced replica acknowledges nothing more.
SealIsFinalProp ==
  [][\/ collected'
     \/ /\ IsSealed => UNCHANGED seal
        /\ \A n \in fenced : confirmed'[n] = confirmed[n]]_vars

\* Once one replica is fenced, all replicas learn the final length.
SealEndsProp == fenced # {} ~> replicas \subseteq adopted

\* A damaged copy of an acknowledged block is repaired.
RepairProp ==
  \A n \in Node, i \in 1..MaxBlock :
    (i <= acked /\ <<n, i>> \in damaged) ~> <<n, i>> \notin damaged

=============================================================================
