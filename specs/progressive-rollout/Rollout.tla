------------------------------ MODULE Rollout ------------------------------
(***************************************************************************)
(* A new version reaches the hosts in waves, starting with a canary. Each  *)
(* wave runs it for a bake time. Then a gate collects the health signal of *)
(* every upgraded host, and the next wave starts only if all are healthy.  *)
(* Otherwise the version is rolled back. Liguori, "Automating safe,        *)
(* hands-off deployments", Amazon Builders' Library; The Site Reliability  *)
(* Workbook, chapter 16.                                                   *)
(*                                                                         *)
(* The only messages are reports. An order is durable before it is sent,   *)
(* and is retransmitted, so it may arrive at any later time or never. All  *)
(* variables but reports are durable, so a crash changes nothing. There is *)
(* no clock: any timeout may expire at any time. CanaryAnalysis.tla adds a *)
(* further condition to Promote, and HostHealth.tla adds hosts that fail.  *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Wave,       \* the hosts of each wave: a sequence of sets
    Spare,      \* the number of hosts that may be out of service at once
    Bugs,       \* the sets of hosts at which a version may fail
    Slow,       \* does a bug need time to show?
    Releases    \* a bound: the number of releases

Host == UNION {Wave[w] : w \in DOMAIN Wave}

ASSUME Spare \in 1..Cardinality(Host) /\ Slow \in BOOLEAN

VARIABLES
    phase,      \* the orchestrator's phase
    wave,       \* the wave that the newest version has come to
    good,       \* the version that every host can go back to
    newest,     \* the last version that was released
    fails,      \* the hosts at which it does not work
    orders,     \* the versions that each host was ordered to run
    drains,     \* the order for which each host is draining, or 0
    done,       \* the last order that each host has executed, or 0
    reports     \* what hosts have answered in this phase

plan == <<phase, wave, good, newest, fails>>
vars == <<plan, orders, drains, done, reports>>

Forward == {"install", "bake", "judge"}
Version == 0..Releases

TypeOK ==
    /\ phase \in {"steady", "back"} \cup Forward
    /\ wave \in DOMAIN Wave
    /\ good \in Version /\ newest \in Version
    /\ fails \in Bugs \cup {{}}
    /\ \A h \in Host : orders[h] \in Seq(Version)
    /\ \A h \in Host : {drains[h], done[h]} \subseteq 0..Len(orders[h])
    /\ reports \subseteq Host \X BOOLEAN

Reached == UNION {Wave[w] : w \in 1..wave}
Runs(h) == IF done[h] = 0 THEN 0 ELSE orders[h][done[h]]
Told(h) == IF orders[h] = <<>> THEN 0 ELSE orders[h][Len(orders[h])]
Busy(h) == done[h] < Len(orders[h])
Wanted(h) == IF phase \in Forward /\ h \in Reached THEN newest ELSE good

Init ==
    /\ phase = "steady" /\ wave = 1
    /\ good = 0 /\ newest = 0 /\ fails = {}
    /\ orders = [h \in Host |-> <<>>]
    /\ drains = [h \in Host |-> 0]
    /\ done = [h \in Host |-> 0]
    /\ reports = {}

----------------------------------------------------------------------------
(***************************************************************************)
(* The orchestrator.                                                       *)
(***************************************************************************)
\* Reports count only in the phase that asked for them.
Enter(next) ==
    /\ phase' = next
    /\ reports' = {}
    /\ UNCHANGED <<orders, drains, done>>

Release(bugs) ==
    /\ phase = "steady"
    /\ newest < Releases
    /\ Enter("install")
    /\ wave' = 1
    /\ newest' = newest + 1
    /\ fails' = bugs
    /\ UNCHANGED good

\* A host that does not answer may be out of service.  So it counts.
Order(h) ==
    /\ Told(h) # Wanted(h)
    /\ Cardinality({g \in Host \ {h} : Busy(g)}) < Spare
    /\ orders' = [orders EXCEPT ![h] = Append(@, Wanted(h))]
    /\ UNCHANGED <<plan, drains, done, reports>>

AllConverged == \A h \in Host : Told(h) = Wanted(h) /\ ~Busy(h)

Bake ==
    /\ phase = "install"
    /\ AllConverged
    /\ Enter("bake")
    /\ UNCHANGED <<wave, good, newest, fails>>

Judge ==
    /\ phase = "bake"
    /\ Enter("judge")
    /\ UNCHANGED <<wave, good, newest, fails>>

\* Missing data is not healthy.
AllHealthy == \A h \in Reached : <<h, TRUE>> \in reports

Promote ==
    /\ phase = "judge"
    /\ AllHealthy
    /\ wave < Len(Wave)
    /\ Enter("install")
    /\ wave' = wave + 1
    /\ UNCHANGED <<good, newest, fails>>

Accept ==
    /\ phase = "judge"
    /\ AllHealthy
    /\ wave = Len(Wave)
    /\ Enter("steady")
    /\ good' = newest
    /\ UNCHANGED <<wave, newest, fails>>

RollBack ==
    /\ phase \in Forward
    /\ \E h \in Host : <<h, FALSE>> \in reports
    /\ Enter("back")
    /\ UNCHANGED <<wave, good, newest, fails>>

\* A timeout, a crash loop, a failed canary analysis or an operator.
GiveUp ==
    /\ phase \in Forward
    /\ Enter("back")
    /\ UNCHANGED <<wave, good, newest, fails>>

End ==
    /\ phase = "back"
    /\ AllConverged
    /\ Enter("steady")
    /\ UNCHANGED <<wave, good, newest, fails>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The hosts.                                                              *)
(***************************************************************************)
\* The host stops accepting requests. It ignores an outdated order.
Drain(h, n) ==
    /\ n \in 1..Len(orders[h])
    /\ n > done[h] /\ n > drains[h]
    /\ drains' = [drains EXCEPT ![h] = n]
    /\ UNCHANGED <<plan, orders, done, reports>>

\* The host has drained, installs the version, and serves again.
Install(h) ==
    /\ drains[h] # 0
    /\ done' = [done EXCEPT ![h] = drains[h]]
    /\ drains' = [drains EXCEPT ![h] = 0]
    /\ UNCHANGED <<plan, orders, reports>>

\* Whether a good version may exceed the error limit too, for example because
\* a dependency fails. Only liveness needs this to be false.
Noisy == FALSE

\* A slow bug does not show before the wave has baked.
Report(h) ==
    /\ phase \in Forward
    /\ Runs(h) = newest
    /\ \E healthy \in BOOLEAN :
        /\ h \notin fails /\ ~Noisy => healthy
        /\ h \in fails /\ (phase = "judge" \/ ~Slow) => ~healthy
        /\ reports' = reports \cup {<<h, healthy>>}
    /\ UNCHANGED <<plan, orders, drains, done>>

----------------------------------------------------------------------------
Decide == Bake \/ Judge \/ Promote \/ Accept \/ RollBack \/ End

Next ==
    \/ \E bugs \in Bugs : Release(bugs)
    \/ Decide \/ GiveUp
    \/ \E h \in Host :
        \/ Order(h) \/ Install(h) \/ Report(h)
        \/ \E n \in 1..Len(orders[h]) : Drain(h, n)

Spec == Init /\ [][Next]_vars

\* Every host eventually responds. Releases are not required.
Fairness ==
    /\ WF_vars(Decide)
    /\ \A h \in Host :
        /\ WF_vars(Order(h)) /\ WF_vars(Install(h)) /\ WF_vars(Report(h))
        /\ WF_vars(Drain(h, Len(orders[h])))

FairSpec == Spec /\ Fairness

=============================================================================
Properties: RolloutProperties.tla.  Sizes: README.md.
