------------------------------ MODULE TrueTime ------------------------------
(***************************************************************************)
(* What a user of a synchronized clock may rely on (Corbett et al., OSDI   *)
(* 2012, section 3).  A reading is an interval that contains the true      *)
(* time, and a point estimate that never goes back.  A clock may have no   *)
(* reading, as after a restart.  Nothing is said about the width.          *)
(***************************************************************************)
EXTENDS Integers

CONSTANT None

VARIABLES
    real,       \* the true time, which no node can read
    reading     \* [earliest, latest, time], or None

vars == <<real, reading>>

Contains(r, instant) ==
    r # None => r.earliest <= instant /\ instant <= r.latest

Init == real = 0 /\ reading = None

Next ==
    /\ real' >= real
    /\ Contains(reading', real')
    /\ reading # None /\ reading' # None => reading'.time >= reading.time

Spec == Init /\ [][Next]_vars

=============================================================================
