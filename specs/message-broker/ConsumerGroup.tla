--------------------------- MODULE ConsumerGroup ---------------------------
(***************************************************************************)
(* A consumer group reads a partitioned log, as in Kafka (Kreps, Narkhede  *)
(* and Rao, NetDB 2011).  Each partition has one owner in a generation.    *)
(* The owner processes messages in offset order, and commits its position. *)
(* When a member joins or its session expires, the group rebalances: all   *)
(* members give up their partitions and join again, and the next           *)
(* generation starts at the committed offsets.  An expelled member may     *)
(* still be running (a zombie), so only the current generation may commit. *)
(*                                                                         *)
(* Not modelled: keys and bodies, other groups, retention, time (a session *)
(* can expire at any moment), and crashes of the broker, whose steps are   *)
(* durable.  A delayed message is a step that is taken late.               *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Member,
    Partition,
    MaxOffset,     \* a bound: the length of a partition
    FaultsUntil    \* a bound: no faults from this generation on

VARIABLES
    end,           \* end[p]: the offset of the next message
    committed,     \* committed[p]: where a new owner begins
    assignments,   \* one for each generation
    members,       \* the members, as the broker knows them
    rebalancing,   \* whether the current generation is ending
    ready,         \* the members that wait for the next generation
    expelled,      \* expelled[m]: the last generation that m was expelled from
    accepted,      \* accepted[m]: the last generation that m accepted
    active,        \* the members that believe that they own partitions
    consumed       \* finished work

log == <<end, committed>>
group == <<assignments, members, rebalancing, ready, expelled>>
consumers == <<accepted, active, consumed>>
vars == <<log, group, consumers>>

generation == Len(assignments)

Work(m, g, p, offset) ==
    [member |-> m, generation |-> g, partition |-> p, offset |-> offset]

TypeOK ==
    /\ \A p \in Partition : committed[p] \in 0..end[p]
    /\ ready \subseteq members /\ members \cup active \subseteq Member
    /\ rebalancing \in BOOLEAN
    /\ \A m \in Member : {accepted[m], expelled[m]} \subseteq 0..generation
    /\ \A work \in consumed : work.offset < end[work.partition]

Init ==
    /\ end = [p \in Partition |-> 0]
    /\ committed = [p \in Partition |-> 0]
    /\ assignments = <<>>
    /\ members = {}
    /\ rebalancing = TRUE
    /\ ready = {}
    /\ expelled = [m \in Member |-> 0]
    /\ accepted = [m \in Member |-> 0]
    /\ active = {}
    /\ consumed = {}

----------------------------------------------------------------------------
(***************************************************************************)
(* The broker, which is also the group coordinator.                        *)
(***************************************************************************)
Produce(p) ==
    /\ end[p] < MaxOffset
    /\ end' = [end EXCEPT ![p] = @ + 1]
    /\ UNCHANGED <<committed, group, consumers>>

HasRevoked(m) == accepted[m] = generation /\ m \notin active

\* A new member joins, or a known one that has given up its partitions.
Join(m) ==
    /\ m \notin ready
    /\ m \in members => HasRevoked(m)
    /\ members' = members \cup {m}
    /\ ready' = ready \cup {m}
    /\ rebalancing' = TRUE
    /\ UNCHANGED <<log, assignments, expelled, consumers>>

\* No member has two partitions more than another.
IsBalanced(owner) ==
    LET Load(m) == Cardinality({p \in Partition : owner[p] = m})
    IN  \A m, other \in members : Load(m) <= Load(other) + 1

Rebalance(owner) ==
    /\ rebalancing /\ ready = members
    /\ IsBalanced(owner)
    /\ assignments' = Append(assignments,
           [members |-> members, owner |-> owner, start |-> committed])
    /\ rebalancing' = FALSE
    /\ ready' = {}
    /\ UNCHANGED <<log, members, expelled, consumers>>

\* The commit comes from a member, and carries the current generation.
MayCommit(m, p, offset) ==
    m \in members /\ Work(m, generation, p, offset - 1) \in consumed

Commit(m, p, offset) ==
    /\ offset > committed[p]
    /\ MayCommit(m, p, offset)
    /\ committed' = [committed EXCEPT ![p] = offset]
    /\ UNCHANGED <<end, group, consumers>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Members.                                                                *)
(***************************************************************************)
\* The assignment may be out of date when it arrives.
Accept(m, g) ==
    /\ m \notin active /\ g > accepted[m]
    /\ m \in assignments[g].members
    /\ accepted' = [accepted EXCEPT ![m] = g]
    /\ active' = active \cup {m}
    /\ UNCHANGED <<log, group, consumed>>

Start(g, p) == assignments[g].start[p]

Consume(m, p, offset) ==
    /\ m \in active
    /\ assignments[accepted[m]].owner[p] = m
    /\ Work(m, accepted[m], p, offset) \notin consumed
    /\ \/ offset = Start(accepted[m], p)
       \/ Work(m, accepted[m], p, offset - 1) \in consumed
    /\ consumed' = consumed \cup {Work(m, accepted[m], p, offset)}
    /\ UNCHANGED <<log, group, accepted, active>>

\* The member learns that its generation is ending, or has ended.
Revoke(m) ==
    /\ m \in active
    /\ rebalancing \/ accepted[m] < generation
    /\ active' = active \ {m}
    /\ UNCHANGED <<log, group, accepted, consumed>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Faults.                                                                 *)
(***************************************************************************)
MayExpire(m) == generation < FaultsUntil

\* The session times out.  The member has crashed, or is only slow.
Expel(m) ==
    /\ m \in members /\ MayExpire(m)
    /\ members' = members \ {m}
    /\ ready' = ready \ {m}
    /\ rebalancing' = TRUE
    /\ expelled' = [expelled EXCEPT ![m] = generation]
    /\ UNCHANGED <<log, assignments, consumers>>

Crash(m) ==
    /\ m \in active /\ generation < FaultsUntil
    /\ active' = active \ {m}
    /\ UNCHANGED <<log, group, accepted, consumed>>

----------------------------------------------------------------------------
Progress ==
    \/ \E owner \in [Partition -> members] : Rebalance(owner)
    \/ \E m \in Member :
        \/ Join(m)
        \/ Revoke(m)
        \/ \E g \in 1..generation : Accept(m, g)
        \/ \E p \in Partition : \E offset \in 1..end[p] :
            Consume(m, p, offset - 1) \/ Commit(m, p, offset)

Next ==
    \/ \E p \in Partition : Produce(p)
    \/ Progress
    \/ \E m \in Member : Expel(m) \/ Crash(m)

Spec == Init /\ [][Next]_vars

\* Without faults only finitely many steps are possible, so this is enough.
FairSpec == Spec /\ WF_vars(Progress)

----------------------------------------------------------------------------
Done(p) == {work.offset : work \in {w \in consumed : w.partition = p}}

\* Every message before a committed offset has been processed.
NoSkipInv ==
    \A p \in Partition : \A offset \in 1..committed[p] : offset - 1 \in Done(p)

\* A message is processed only after all earlier ones of its partition.
OrderPerPartitionInv ==
    \A p \in Partition : \A offset \in Done(p) \ {0} : offset - 1 \in Done(p)

\* Only an expelled member can be active in a generation that has ended.
OneOwnerInv ==
    \A m \in active : accepted[m] < generation => expelled[m] >= accepted[m]

\* Only the current owner of a partition moves its offset, and only forwards.
GenerationFencedProp ==
    [][\A p \in Partition : committed'[p] # committed[p] =>
        /\ committed'[p] > committed[p]
        /\ Work(assignments[generation].owner[p], generation, p,
                committed'[p] - 1) \in consumed]_vars

\* Once the faults have stopped, the group's lag goes to zero.
LagDrainsProp == <>[](committed = end)

----------------------------------------------------------------------------
\* Expected to fail: after a rebalance a message can be processed again.
DebugConsumedOnce ==
    \A work, other \in consumed :
        work.partition = other.partition /\ work.offset = other.offset
            => work = other

============================================================================
