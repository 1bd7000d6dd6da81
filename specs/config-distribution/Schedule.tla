------------------------------ MODULE Schedule ------------------------------
(***************************************************************************)
(* When the nodes of ConfigDistribution work.  The control plane uploads   *)
(* and each proxy polls once in a period, whatever else happens: no change *)
(* and no failure appears in this module, so none can add load.            *)
(*                                                                         *)
(* A proxy's first poll waits for its offset. Any even spread will do.     *)
(* This jitter bounds the load on the stores after a mass restart: any set *)
(* of proxies that restart without an Elapse between them.  Clocks are     *)
(* exact here.                                                             *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Proxies,        \* the number of proxies
    PollPeriod,     \* in ticks
    UploadPeriod,   \* in ticks
    MaxUptime       \* a bound

ASSUME Proxies >= 1 /\ PollPeriod >= 1 /\ UploadPeriod >= 1

VARIABLES
    offset,         \* each proxy's offset in the period, which never changes
    uptime,         \* the ticks since each node started, or Down
    wait            \* the ticks until its next poll or upload, or Down

vars == <<offset, uptime, wait>>

Down == -1

\* A proxy is named by its rank.
Proxy == 0..(Proxies - 1)
Control == Proxies
Node == Proxy \cup {Control}
Running == {n \in Node : uptime[n] # Down}

Longest == IF PollPeriod > UploadPeriod THEN PollPeriod ELSE UploadPeriod

TypeOK ==
    \A n \in Node : uptime[n] \in Down..MaxUptime /\ wait[n] \in Down..Longest

\* The average number of polls in a tick, rounded up.
Cap == (Proxies + PollPeriod - 1) \div PollPeriod

Jitter(p) == offset[p]
FirstWait(n) == IF n = Control THEN 1 ELSE 1 + Jitter(n)

Init ==
    /\ offset \in [Proxy -> 0..(PollPeriod - 1)]
    /\ \A p \in Proxy :
        Cardinality({q \in Proxy : offset[q] = offset[p]}) <= Cap
    /\ uptime = [n \in Node |-> 0]
    /\ wait = [n \in Node |-> FirstWait(n)]

Poll(p) ==
    /\ wait[p] = 0
    /\ wait' = [wait EXCEPT ![p] = PollPeriod]
    /\ UNCHANGED <<offset, uptime>>

WriteSnapshot ==
    /\ wait[Control] = 0
    /\ wait' = [wait EXCEPT ![Control] = UploadPeriod]
    /\ UNCHANGED <<offset, uptime>>

\* Time does not pass a timer that is due.
Elapse(ticks) ==
    /\ \A n \in Running : ticks <= wait[n] /\ uptime[n] + ticks <= MaxUptime
    /\ uptime' = [n \in Node |-> IF n \in Running THEN uptime[n] + ticks
                                 ELSE Down]
    /\ wait' = [n \in Node |-> IF n \in Running THEN wait[n] - ticks
                               ELSE Down]
    /\ UNCHANGED offset

Crash(n) ==
    /\ n \in Running
    /\ uptime' = [uptime EXCEPT ![n] = Down]
    /\ wait' = [wait EXCEPT ![n] = Down]
    /\ UNCHANGED offset

Restart(n) ==
    /\ n \notin Running
    /\ uptime' = [uptime EXCEPT ![n] = 0]
    /\ wait' = [wait EXCEPT ![n] = FirstWait(n)]
    /\ UNCHANGED offset

Next ==
    \/ \E p \in Proxy : Poll(p)
    \/ WriteSnapshot
    \/ \E ticks \in 1..Longest : Elapse(ticks)
    \/ \E n \in Node : Crash(n) \/ Restart(n)

Spec == Init /\ [][Next]_vars

(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
SameTick(p) == {q \in Proxy \cap Running : wait[q] = wait[p]}

\* Proxies that started together never poll at more than the average rate.
LoadLeCapInv ==
    \A p \in Proxy \cap Running :
        Cardinality({q \in SameTick(p) : uptime[q] = uptime[p]}) <= Cap

=============================================================================
