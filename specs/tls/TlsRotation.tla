---------------------------- MODULE TlsRotation ----------------------------
(***************************************************************************)
(* Certificate rotation. The operator renews a certificate some days       *)
(* before it expires, since the authority may be down. The server does not *)
(* present the new one on its first day, since a client with a slow clock  *)
(* would find it not yet valid.                                            *)
(*                                                                         *)
(* A certificate is represented by its age in days.                        *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Life,      \* the validity period of a certificate, in days
    Early,     \* the days before its expiry at which it is renewed
    Outage,    \* the longest outage of the certificate authority
    Skew       \* the largest clock skew

VARIABLES
    ages,      \* the certificates that the server has
    shown,     \* the one that it presents
    down       \* the remaining days of the authority's outage

vars == <<ages, shown, down>>

TypeOK == ages \subseteq 0..2 * Life /\ shown \in ages /\ down \in 0..Outage

Init == ages = {Skew} /\ shown = Skew /\ down = 0

Newest == CHOOSE age \in ages : \A other \in ages : age <= other
Oldest == CHOOSE age \in ages : \A other \in ages : age >= other

\* The newest certificate that is valid by every clock.
Chosen == IF Newest >= Skew THEN Newest ELSE Oldest

IsDue == Newest >= Life - Early

\* The old one stays until all clocks agree that the new one is valid.
Install ==
    /\ IsDue
    /\ down = 0
    /\ ages' = {0, Newest}
    /\ shown' = Chosen'
    /\ UNCHANGED down

\* A day passes. A renewal that is due and possible happens first.
Tick ==
    /\ ~(IsDue /\ down = 0)
    /\ ages' = {age + 1 : age \in ages}
    /\ shown' = Chosen'
    /\ down' \in IF down > 0 THEN {down - 1} ELSE 0..Outage

Next == Install \/ Tick

Spec == Init /\ [][Next]_vars

\* Every client accepts the presented certificate, even with a skewed clock.
RotationNeverGapsInv == shown >= Skew /\ shown <= Life - Skew

============================================================================
