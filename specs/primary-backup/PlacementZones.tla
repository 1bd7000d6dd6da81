--------------------------- MODULE PlacementZones ---------------------------
(***************************************************************************)
(* The machines of an availability zone share power and network, and fail  *)
(* together. Three copies do not help if two are in the zone that fails.   *)
(* The other zones also need spare capacity for its load beforehand,       *)
(* because new machines are scarce during an outage. Weiss and Furr,       *)
(* "Static stability using Availability Zones", Amazon Builders' Library.  *)
(*                                                                         *)
(* Each shard is a replica group as in PrimaryBackup.tla, and its load is  *)
(* in the zone of its primary. One zone fails at a time.                   *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Zone,
    Shard,
    Copies,    \* of each shard
    Capacity,  \* the number of primaries that a zone can serve
    None

VARIABLES
    place,  \* place[s][z]: the number of copies of shard s in zone z
    works,  \* works[s]: the zone of the primary; None before placement
    up      \* the zones that are available

vars == <<place, works, up>>

RECURSIVE Sum(_, _)
Sum(f, zones) ==
    IF zones = {} THEN 0
    ELSE LET z == CHOOSE one \in zones : TRUE IN f[z] + Sum(f, zones \ {z})

Placed == {s \in Shard : works[s] # None}
HasRoom(z) == Cardinality({s \in Shard : works[s] = z}) < Capacity

TypeOK ==
    /\ place \in [Shard -> [Zone -> 0..Copies]]
    /\ works \in [Shard -> Zone \cup {None}]
    /\ up \subseteq Zone

Init ==
    /\ place = [s \in Shard |-> [z \in Zone |-> 0]]
    /\ works = [s \in Shard |-> None]
    /\ up = Zone

----------------------------------------------------------------------------
\* Every zone has fewer than half of the copies.
IsSpread(copies) == \A z \in Zone : 2 * copies[z] < Copies

\* All primaries fit into the zones that are left after a failure.
HasSpare(shards) == shards <= Capacity * (Cardinality(Zone) - 1)

Place(s, copies, z) ==
    /\ works[s] = None
    /\ up = Zone
    /\ Sum(copies, Zone) = Copies
    /\ IsSpread(copies)
    /\ HasSpare(Cardinality(Placed) + 1)
    /\ copies[z] > 0 /\ HasRoom(z)
    /\ place' = [place EXCEPT ![s] = copies]
    /\ works' = [works EXCEPT ![s] = z]
    /\ UNCHANGED up

\* A copy moves: from a zone that has failed, or to balance the load.
Rebalance(s, from, to) ==
    LET copies == [place[s] EXCEPT ![from] = @ - 1, ![to] = @ + 1] IN
    /\ works[s] \notin {None, from}
    /\ from # to /\ to \in up
    /\ place[s][from] > 0
    /\ IsSpread(copies)
    /\ place' = [place EXCEPT ![s] = copies]
    /\ UNCHANGED <<works, up>>

ZoneFail(z) ==
    /\ up = Zone
    /\ up' = up \ {z}
    /\ UNCHANGED <<place, works>>

ZoneReturn(z) ==
    /\ z \notin up
    /\ up' = up \cup {z}
    /\ UNCHANGED <<place, works>>

\* Another copy is promoted, where there is room for its work.
CanTakeOver(s, z) ==
    /\ works[s] \notin up \cup {None}
    /\ z \in up
    /\ place[s][z] > 0
    /\ HasRoom(z)

TakeOver(s, z) ==
    /\ CanTakeOver(s, z)
    /\ works' = [works EXCEPT ![s] = z]
    /\ UNCHANGED <<place, up>>

Next ==
    \/ \E s \in Shard, z \in Zone :
        \/ \E copies \in [Zone -> 0..Copies] : Place(s, copies, z)
        \/ \E to \in Zone : Rebalance(s, z, to)
        \/ TakeOver(s, z)
    \/ \E z \in Zone : ZoneFail(z) \/ ZoneReturn(z)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* Whichever zone fails, each shard has a majority of its copies left.
ZoneSpreadInv ==
    \A s \in Placed, z \in Zone : 2 * Sum(place[s], Zone \ {z}) > Copies

\* A zone that is up has a copy of the shard, and room for its work.
SurvivorCapacityInv ==
    \A s \in Placed : works[s] \notin up => \E z \in up : CanTakeOver(s, z)

FairSpec ==
    /\ Spec
    /\ \A s \in Shard : WF_vars(\E z \in Zone : TakeOver(s, z))

\* Each shard gets a new primary, even if the zone stays down.
TakenOverProp == \A s \in Shard, z \in Zone :
    works[s] = z /\ z \notin up ~> works[s] \in up

============================================================================
