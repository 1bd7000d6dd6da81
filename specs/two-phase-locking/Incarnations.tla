--------------------------- MODULE Incarnations ----------------------------
(***************************************************************************)
(* A store loses its open transactions in a crash, and a late copy of      *)
(* Begin can open one of them again. Its client would then commit only the *)
(* steps after the crash. So each start of the store is a new incarnation, *)
(* and the store executes only requests that name the current one.         *)
(*                                                                         *)
(* Messages may be delayed and duplicated. Not modelled: the contents of   *)
(* steps, and the sessions that keep a transaction from opening twice in   *)
(* one incarnation.                                                        *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Tx,
    MaxIncarnation \* a bound: the number of starts

VARIABLES
    incarnation, \* the number of the store's starts; durable
    open,        \* the store's open transactions
    begun,       \* <<t, i>>: incarnation i has confirmed the Begin of t
    requests,    \* <<t, i>>: the client of t has sent a request that names i
    executed     \* <<t, i>>: incarnation i has executed an access of t

vars == <<incarnation, open, begun, requests, executed>>

Init ==
    /\ incarnation = 1
    /\ open = {} /\ begun = {} /\ requests = {} /\ executed = {}

\* The first Begin, or a late copy.
Begin(t) ==
    /\ open' = open \cup {t}
    /\ begun' = begun \cup {<<t, incarnation>>}
    /\ UNCHANGED <<incarnation, requests, executed>>

\* A client keeps the incarnation of the first confirmation that it gets.
Request(t, i) ==
    /\ <<t, i>> \in begun
    /\ \A request \in requests : request[1] # t
    /\ requests' = requests \cup {<<t, i>>}
    /\ UNCHANGED <<incarnation, open, begun, executed>>

IsRequested(t) == <<t, incarnation>> \in requests

Execute(t) ==
    /\ t \in open /\ IsRequested(t)
    /\ executed' = executed \cup {<<t, incarnation>>}
    /\ UNCHANGED <<incarnation, open, begun, requests>>

Abort(t) ==
    /\ t \in open
    /\ open' = open \ {t}
    /\ UNCHANGED <<incarnation, begun, requests, executed>>

Commit(t) == IsRequested(t) /\ Abort(t)

Crash == open' = {} /\ UNCHANGED <<incarnation, begun, requests, executed>>

\* The new incarnation is durable before the store answers anything.
Start ==
    /\ open = {}
    /\ incarnation < MaxIncarnation
    /\ incarnation' = incarnation + 1
    /\ UNCHANGED <<open, begun, requests, executed>>

Next ==
    \/ Crash \/ Start
    \/ \E t \in Tx :
        \/ Begin(t) \/ Execute(t) \/ Commit(t) \/ Abort(t)
        \/ \E i \in 1..incarnation : Request(t, i)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* No transaction commits after a crash has erased some of its accesses.
CommitsWholeProp ==
    [][\A t \in Tx : Commit(t) =>
        \A access \in executed : access[1] = t => access[2] = incarnation]_vars

============================================================================
