--------------------------- MODULE OverlayRouting ---------------------------
(***************************************************************************)
(* Routes to one target in an overlay network (Andersen et al., SOSP       *)
(* 2001), by distance vectors that never form a loop: the feasibility      *)
(* condition of DUAL (Garcia-Luna-Aceves 1993) with the sequence numbers   *)
(* of Babel (RFC 8966).  Routes to different targets are independent.      *)
(*                                                                         *)
(* Updates stay in their set, so they can be lost, duplicated and delayed  *)
(* by any amount.  Not modelled: the probes that measure a link.           *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Node, Target,
    Hysteresis,  \* a new route must be shorter by more than this
    MaxCost,     \* the largest cost of a link
    MaxUpdate, MaxCrash     \* bounds

ASSUME Target \in Node

VARIABLES
    cost,        \* cost[n][m]: what n has measured for its link to m; 0: down
    route,       \* route[n]: next hop, distance, and the three fields below
    updates,     \* the updates sent
    crashes

vars == <<cost, route, updates, crashes>>

None == "none"
Infinity == 65535
Max(a, b) == IF a > b THEN a ELSE b
Min(a, b) == IF a < b THEN a ELSE b

\* seq: the target's sequence number from which the route derives.
\* feasible: the smallest distance that the node has had under seq.
\* requested: the highest sequence number that it knows a request for.
Route == [next : Node \cup {None}, distance : 0..Infinity, seq : Nat,
          feasible : 0..Infinity, requested : Nat]
OwnRoute(seq) ==
    [next |-> None, distance |-> 0, seq |-> seq, feasible |-> 0,
     requested |-> seq]
NoRoute(seq, feasible) ==
    [next |-> None, distance |-> Infinity, seq |-> seq, feasible |-> feasible,
     requested |-> seq]
FirstRoute(n) == IF n = Target THEN OwnRoute(0) ELSE NoRoute(0, Infinity)

\* The costs that a link may have, and whether it may fail.
Costs(n, m) == IF n = m THEN {} ELSE 1..MaxCost
MayFail(n, m) == TRUE
FirstCost(n, m) == 0

TypeOK ==
    /\ cost \in [Node -> [Node -> 0..MaxCost]]
    /\ \A n \in Node : route[n] \in Route

Init ==
    /\ cost = [n \in Node |-> [m \in Node |-> FirstCost(n, m)]]
    /\ route = [n \in Node |-> FirstRoute(n)]
    /\ updates = {}
    /\ crashes = 0

Withdrawn(r, m) ==
    IF r.next = m THEN [r EXCEPT !.next = None, !.distance = Infinity] ELSE r

UpdateOf(n) ==
    [source |-> n, seq |-> route[n].seq, distance |-> route[n].distance,
     requested |-> route[n].requested]

\* The sender is closer than this node has ever been, so its route cannot
\* lead through this node.
IsFeasible(r, u) == u.seq > r.seq \/ u.distance < r.feasible
IsShorter(distance, r) == distance + Hysteresis < r.distance

\* The route of n after the update u.
Selected(n, u) ==
    LET r == [route[n] EXCEPT !.requested = Max(@, u.requested)]
        m == u.source
        distance == u.distance + cost[n][m]
    IN IF n = Target THEN OwnRoute(r.requested)
       ELSE IF cost[n][m] = 0 \/ u.seq < r.seq THEN r
       ELSE IF u.distance = Infinity THEN Withdrawn(r, m)
       ELSE IF r.next # m /\ ~IsShorter(distance, r) THEN r
       ELSE IF r.next = m \/ IsFeasible(r, u)
       THEN [r EXCEPT !.next = m, !.distance = distance, !.seq = u.seq,
                      !.feasible = IF u.seq > r.seq THEN distance
                                   ELSE Min(@, distance)]
       ELSE [r EXCEPT !.requested = Max(@, r.seq + 1)]

Measure(n, m, c) ==
    /\ c \in Costs(n, m)
    /\ cost' = [cost EXCEPT ![n][m] = c]
    /\ UNCHANGED <<route, updates, crashes>>

Advertise(n) ==
    /\ Cardinality(updates \cup {UpdateOf(n)}) <= MaxUpdate
    /\ updates' = updates \cup {UpdateOf(n)}
    /\ UNCHANGED <<cost, route, crashes>>

ReceiveUpdate(n, u) ==
    /\ u \in updates /\ u.source # n
    /\ route' = [route EXCEPT ![n] = Selected(n, u)]
    /\ UNCHANGED <<cost, updates, crashes>>

LinkDown(n, m) ==
    /\ cost[n][m] > 0 /\ MayFail(n, m)
    /\ cost' = [cost EXCEPT ![n][m] = 0]
    /\ route' = [route EXCEPT ![n] = Withdrawn(@, m)]
    /\ UNCHANGED <<updates, crashes>>

\* The feasible distance is durable.  The target learns its own sequence
\* number again from the field `requested` of its neighbours.
Recovered(n) ==
    IF n = Target THEN OwnRoute(0) ELSE NoRoute(route[n].seq, route[n].feasible)

Crash(n) ==
    /\ crashes < MaxCrash
    /\ crashes' = crashes + 1
    /\ cost' = [cost EXCEPT ![n] = [m \in Node |-> FirstCost(n, m)]]
    /\ route' = [route EXCEPT ![n] = Recovered(n)]
    /\ UNCHANGED updates

Next ==
    \/ \E n, m \in Node : \E c \in Costs(n, m) : Measure(n, m, c)
    \/ \E n \in Node : Advertise(n)
    \/ \E n \in Node, u \in updates : ReceiveUpdate(n, u)
    \/ \E n, m \in Node : LinkDown(n, m)
    \/ \E n \in Node : Crash(n)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* The node at which a message from n is after k hops, or None.
RECURSIVE After(_, _)
After(n, k) == IF k = 0 \/ n = None THEN n ELSE After(route[n].next, k - 1)

\* At every instant, following the next hops comes to an end.
LoopFreeInv == \A n \in Node : After(n, Cardinality(Node)) = None

\* The reason: the feasible distance decreases along every route.
FeasibleDecreasesInv ==
    \A n \in Node : route[n].next \notin {None, Target} =>
        LET r == route[n]
            s == route[r.next]
        IN s.seq > r.seq \/ (s.seq = r.seq /\ s.feasible < r.feasible)

\* A working route is replaced only for a gain beyond the hysteresis.
NoFlapProp ==
    [][\A n \in Node :
         route[n].next # None /\ route'[n].next \notin {None, route[n].next}
            => route'[n].distance + Hysteresis < route[n].distance]_vars

=============================================================================
