------------------------- MODULE MCMessageEvolution -------------------------
(***************************************************************************)
(* Symmetry, and the faulty definitions that the                           *)
(* MCMessageEvolutionBroken*.cfg substitute.                               *)
(***************************************************************************)
EXTENDS MessageEvolution, TLC

Symmetric == Permutations(Value)

\* A service drops unknown fields when it writes a message back.
WrittenAnew(version, newName, newMail) ==
    [f \in Field |->
        CASE f \in Writes(version) -> newName
          [] f = "mail" /\ version >= 2 -> newMail
          [] OTHER -> Missing]

\* The field gets its new name in one release ...
AnyVersion(version) == Version

\* ... or the old one is dropped as soon as the new one is written.
TooSoon(version) == IF version = 2 THEN {1, 4} ELSE {version - 1, version + 1}

\* Stored messages are not backfilled, so their new field is missing or stale.
SafeAlways(version) == TRUE

=============================================================================
