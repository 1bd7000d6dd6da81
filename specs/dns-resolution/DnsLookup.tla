----------------------------- MODULE DnsLookup -----------------------------
(***************************************************************************)
(* One lookup of a recursive resolver on its way down the delegations (RFC *)
(* 1034, section 5.3.3). Each zone has several servers, which the resolver *)
(* tries in turn. If a referral has no glue for a server, the resolver     *)
(* first looks up its address. The queries of that nested lookup count     *)
(* against the same budget.                                                *)
(*                                                                         *)
(* Not modelled: the content of answers, time, and the other steps of the  *)
(* nested lookup, which is another instance of this module.                *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS
    Servers,    \* Servers[level]: the servers of each zone, root first
    Glueless,   \* the servers of the last zone that come without glue
    Reliable,   \* the servers that always respond, and can be found
    TriesMax,   \* how often the servers of a zone are tried
    QueriesMax  \* the budget of queries

ASSUME {TriesMax, QueriesMax} \subseteq Nat \ {0}

VARIABLES
    phase,     \* "idle", waiting for an "address", or for a "query"
    level,     \* the zone that is being asked, or 0
    target,    \* the set of the one server that is being asked
    untried,   \* the zone's other servers that this try has not asked
    tries,     \* the number of this try
    queries    \* the queries sent, including those of nested lookups

vars == <<phase, level, target, untried, tries, queries>>

Last == Len(Servers)

TypeOK ==
    /\ phase \in {"idle", "address", "query"}
    /\ level \in 0..Last
    /\ level > 0 => target \cup untried \subseteq Servers[level]
    /\ tries \in 0..TriesMax
    /\ queries \in Nat

Init ==
    /\ phase = "idle"
    /\ level = 0
    /\ target = {}
    /\ untried = {}
    /\ tries = 0
    /\ queries = 0

----------------------------------------------------------------------------
HasBudget == queries < QueriesMax

\* The address of a server without glue may be in the cache.
Choose(zone, candidates) ==
    \E server \in candidates :
        /\ level' = zone
        /\ target' = {server}
        /\ untried' = candidates \ {server}
        /\ phase' \in IF zone = Last /\ server \in Glueless
                        THEN {"address", "query"} ELSE {"query"}

Contact(zone, candidates) ==
    /\ HasBudget
    /\ Choose(zone, candidates)
    /\ queries' = IF phase' = "query" THEN queries + 1 ELSE queries

End ==
    /\ phase' = "idle"
    /\ level' = 0
    /\ target' = {}
    /\ untried' = {}
    /\ tries' = 0
    /\ queries' = 0

\* The server times out or is lame, or its address cannot be found.
Fails == phase # "idle" /\ target \cap Reliable = {}

\* A try begins at the deepest zone whose delegation is cached.
Begin ==
    /\ phase = "idle"
    /\ \E zone \in 1..Last : Contact(zone, Servers[zone])
    /\ tries' = 1

NestedHasBudget == HasBudget

\* The lookup of the server's address sends a query.
AskNested ==
    /\ phase = "address"
    /\ NestedHasBudget
    /\ queries' = queries + 1
    /\ UNCHANGED <<phase, level, target, untried, tries>>

AddressFound ==
    /\ phase = "address"
    /\ HasBudget
    /\ phase' = "query"
    /\ queries' = queries + 1
    /\ UNCHANGED <<level, target, untried, tries>>

Refer ==
    /\ phase = "query"
    /\ level < Last
    /\ Contact(level + 1, Servers[level + 1])
    /\ UNCHANGED tries

Finish == phase = "query" /\ level = Last /\ End

FailOver ==
    /\ Fails
    /\ Contact(level, untried)
    /\ UNCHANGED tries

Retry ==
    /\ Fails
    /\ phase = "query"
    /\ untried = {}
    /\ tries < TriesMax
    /\ \E zone \in 1..Last : Contact(zone, Servers[zone])
    /\ tries' = tries + 1

\* A nested lookup has had its own tries.
GiveUp ==
    /\ Fails
    /\ untried = {}
    /\ phase = "address" \/ tries = TriesMax
    /\ End

\* The lookup needs another query, and its budget is used up.
Exhaust ==
    /\ ~HasBudget
    /\ Fails \/ phase = "address" \/ level < Last
    /\ End

Crash == End

Progress ==
    \/ AskNested \/ AddressFound \/ Refer \/ Finish
    \/ FailOver \/ Retry \/ GiveUp \/ Exhaust

Next == Begin \/ Progress \/ Crash

Spec == Init /\ [][Next]_vars /\ WF_vars(Progress)

----------------------------------------------------------------------------
\* Within its budget, a lookup cannot fail at a zone with a reliable server.
FailoverInv ==
    level > 0 /\ Servers[level] \cap Reliable # {} =>
        (target \cup untried) \cap Reliable # {}

\* The cost of a lookup is bounded, however its delegations are nested.
BoundedQueriesInv == queries <= QueriesMax

\* Every lookup ends.
TerminatesProp == phase # "idle" ~> phase = "idle"

============================================================================
