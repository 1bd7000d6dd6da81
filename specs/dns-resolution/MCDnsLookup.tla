---------------------------- MODULE MCDnsLookup ----------------------------
(***************************************************************************)
(* The zones of MCDnsLookup*.cfg, and the bugs of the broken               *)
(* configurations.                                                         *)
(***************************************************************************)
EXTENDS DnsLookup

OneServerEach == <<{"root"}, {"ns"}>>
ThreeLevels == <<{"r1", "r2"}, {"t1", "t2"}, {"a", "b", "c"}>>

\* The resolver keeps only one server of a referral.
ReferToOne ==
    /\ phase = "query"
    /\ level < Last
    /\ \E server \in Servers[level + 1] : Contact(level + 1, {server})
    /\ UNCHANGED tries

\* A server that has failed is tried again, without a limit.
FailOverToAny ==
    Fails /\ Choose(level, Servers[level]) /\ UNCHANGED <<tries, queries>>

\* A nested lookup has a budget of its own.
Always == TRUE

============================================================================
