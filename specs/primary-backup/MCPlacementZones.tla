-------------------------- MODULE MCPlacementZones --------------------------
(***************************************************************************)
(* Symmetry, and the faulty definitions that the                           *)
(* MCPlacementZonesBroken*.cfg substitute.                                 *)
(***************************************************************************)
EXTENDS PlacementZones, TLC

Symmetric == Permutations(Zone) \cup Permutations(Shard)

\* Copies are placed without regard to zones.
Anywhere(copies) == TRUE

\* No capacity is reserved.
AllFull(shards) == shards <= Capacity * Cardinality(Zone)

============================================================================
