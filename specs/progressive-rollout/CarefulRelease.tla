--------------------------- MODULE CarefulRelease ---------------------------
(***************************************************************************)
(* The guarantee of a rollout. The decisions here are made with perfect    *)
(* knowledge of where a version fails. A real gate gets its data late or   *)
(* never, and must still take only steps that are allowed here.            *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Wave,     \* the hosts of each wave: a sequence of sets
    Bugs      \* the sets of hosts at which a version may fail

Host == UNION {Wave[w] : w \in DOMAIN Wave}

VARIABLES
    good,     \* the version that every host can go back to
    newest,   \* the last version that was released
    fails,    \* the hosts at which it does not work
    opened,   \* the number of waves that may have it; 0 between rollouts
    runs      \* of each host, its version

vars == <<good, newest, fails, opened, runs>>

Exposed == UNION {Wave[w] : w \in 1..opened}

Init ==
    /\ good = 0 /\ newest = 0
    /\ fails = {}
    /\ opened = 0
    /\ runs = [h \in Host |-> 0]

Release(bugs) ==
    /\ opened = 0
    /\ newest' = newest + 1
    /\ fails' = bugs
    /\ opened' = 1
    /\ UNCHANGED <<good, runs>>

Switch(h, version) ==
    /\ h \in Exposed
    /\ version \in {good, newest}
    /\ runs' = [runs EXCEPT ![h] = version]
    /\ UNCHANGED <<good, newest, fails, opened>>

\* Every host that has the version is healthy.
Widen ==
    /\ opened > 0
    /\ \A h \in Exposed : runs[h] = newest /\ h \notin fails
    /\ IF opened < Len(Wave)
       THEN opened' = opened + 1 /\ UNCHANGED good
       ELSE opened' = 0 /\ good' = newest
    /\ UNCHANGED <<newest, fails, runs>>

Withdraw ==
    /\ \A h \in Host : runs[h] = good
    /\ opened' = 0
    /\ UNCHANGED <<good, newest, fails, runs>>

Next ==
    \/ \E bugs \in Bugs : Release(bugs)
    \/ \E h \in Host : Switch(h, good) \/ Switch(h, newest)
    \/ Widen \/ Withdraw

Spec == Init /\ [][Next]_vars

=============================================================================
