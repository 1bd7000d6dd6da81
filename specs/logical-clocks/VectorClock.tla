---------------------------- MODULE VectorClock ----------------------------
(***************************************************************************)
(* Vector clocks tell of any two events whether one happened before the    *)
(* other, or neither did.  Fidge, "Timestamps in Message-Passing Systems   *)
(* That Preserve the Partial Ordering", 1988; Mattern, "Virtual Time and   *)
(* Global States of Distributed Systems", 1989.  Lamport's clocks tell     *)
(* less: the event with the later time did not happen before the other.    *)
(*                                                                         *)
(* Any event may send a message, which may arrive at any time, more than   *)
(* once, or never.                                                         *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Process,
    MaxEvents   \* a bound, for each process

VARIABLES
    vector,  \* vector[p][n]: the vector clock of the n-th event of p
    time,    \* time[p][n]: its Lamport clock
    past     \* past[p][n]: that event and all that happened before it.  No
             \*   program has this: the clocks are checked against it

vars == <<vector, time, past>>

Event == Process \X (1..MaxEvents)
Happened == {e \in Event : e[2] <= Len(vector[e[1]])}

Max(m, n) == IF m > n THEN m ELSE n

TypeOK ==
    /\ vector \in [Process -> Seq([Process -> 0..MaxEvents])]
    /\ time \in [Process -> Seq(Nat)]
    /\ past \in [Process -> Seq(SUBSET Event)]

Init ==
    /\ vector = [p \in Process |-> <<>>]
    /\ time = [p \in Process |-> <<>>]
    /\ past = [p \in Process |-> <<>>]

\* The causal past of p before its next event.
Last(p, history, first) ==
    IF history[p] = <<>> THEN first ELSE history[p][Len(history[p])]
VectorOf(p) == Last(p, vector, [q \in Process |-> 0])
TimeOf(p) == Last(p, time, 0)
PastOf(p) == Last(p, past, {})

\* An internal event of p.
LocalEvent(p) ==
    LET own == Len(vector[p]) + 1
    IN  /\ own <= MaxEvents
        /\ vector' = [vector EXCEPT ![p] =
                        Append(@, [VectorOf(p) EXCEPT ![p] = @ + 1])]
        /\ time' = [time EXCEPT ![p] = Append(@, TimeOf(p) + 1)]
        /\ past' = [past EXCEPT ![p] = Append(@, PastOf(p) \cup {<<p, own>>})]

\* p receives a message that q sent with its n-th event.
Receive(p, q, n) ==
    LET own == Len(vector[p]) + 1
        heard == vector[q][n]
        merged == [r \in Process |-> Max(VectorOf(p)[r], heard[r])]
    IN  /\ own <= MaxEvents
        /\ n <= Len(vector[q])
        /\ vector' = [vector EXCEPT ![p] =
                        Append(@, [merged EXCEPT ![p] = @ + 1])]
        /\ time' = [time EXCEPT ![p] =
                        Append(@, Max(TimeOf(p), time[q][n]) + 1)]
        /\ past' = [past EXCEPT ![p] =
                        Append(@, PastOf(p) \cup past[q][n] \cup {<<p, own>>})]

\* p restarts with its clocks, which are on disk.
Restart(p) == UNCHANGED vars

Next ==
    \E p \in Process :
        \/ LocalEvent(p)
        \/ \E q \in Process \ {p} : \E n \in 1..MaxEvents : Receive(p, q, n)
        \/ Restart(p)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
HappenedBefore(e, f) == e # f /\ e \in past[f[1]][f[2]]

IsLess(v, w) == v # w /\ \A p \in Process : v[p] <= w[p]

\* One event happened before another exactly if its vector is less.
VectorIffInv ==
    \A e, f \in Happened :
        HappenedBefore(e, f) <=> IsLess(vector[e[1]][e[2]], vector[f[1]][f[2]])

\* An event that happened before another has an earlier Lamport time ...
ClockConditionInv ==
    \A e, f \in Happened :
        HappenedBefore(e, f) => time[e[1]][e[2]] < time[f[1]][f[2]]

\* ... and the converse is expected to fail.
DebugLamportConverse ==
    \A e, f \in Happened :
        time[e[1]][e[2]] < time[f[1]][f[2]] => HappenedBefore(e, f)

============================================================================
