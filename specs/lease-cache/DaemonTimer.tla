---------------------------- MODULE DaemonTimer ----------------------------
(***************************************************************************)
(* The timer of the invalidation daemon. InvalidationDaemon.tla shows that *)
(* a due key is invalidated when the writes are over. Here the writes      *)
(* never end, and the daemon still sends an invalidation for each due key  *)
(* in every period.                                                        *)
(*                                                                         *)
(* Time is in ticks of the database, and stands still while it is down.    *)
(* Not modelled: the cache, and which write a confirmation is for.         *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
    Keys,    \* the number of keys
    Period   \* the daemon's period

VARIABLES
    due,     \* the keys that the daemon must still invalidate
    left,    \* the ticks until the timer fires, or Off
    waited   \* waited[k]: the ticks for which k has been due and not sent

vars == <<due, left, waited>>

Key == 1..Keys
Off == -1
Zeros == [k \in Key |-> 0]

TypeOK == due \subseteq Key /\ left \in Off..Period /\ waited \in [Key -> Nat]

Init == due = {} /\ left = Off /\ waited = Zeros

Write(k) == due' = due \cup {k} /\ UNCHANGED <<left, waited>>

\* A running timer is never restarted.
MayStart == left = Off

StartTimer ==
    /\ due # {}
    /\ MayStart
    /\ left' = Period
    /\ UNCHANGED <<due, waited>>

\* No time passes while the timer should start or fire.
Tick ==
    /\ left > 0
    /\ left' = left - 1
    /\ waited' = [k \in Key |-> IF k \in due THEN waited[k] + 1 ELSE 0]
    /\ UNCHANGED due

\* The daemon sends an invalidation for every due key.
Fire == left = 0 /\ left' = Off /\ waited' = Zeros /\ UNCHANGED due

\* The cache has confirmed the last write of k.
Confirm(k) ==
    /\ k \in due
    /\ due' = due \ {k}
    /\ left' = IF due' = {} THEN Off ELSE left
    /\ waited' = [waited EXCEPT ![k] = 0]

\* The bound begins again after a restart.
Crash == left' = Off /\ waited' = Zeros /\ UNCHANGED due

Next ==
    \/ \E k \in Key : Write(k) \/ Confirm(k)
    \/ StartTimer \/ Tick \/ Fire \/ Crash

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* However many writes follow, a due key waits for at most one period.
SentEveryPeriodInv == \A k \in Key : waited[k] <= Period

============================================================================
