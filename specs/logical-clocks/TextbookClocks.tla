--------------------------- MODULE TextbookClocks ---------------------------
(***************************************************************************)
(* Lamport clocks and vector clocks, side by side. Lamport, "Time, Clocks, *)
(* and the Ordering of Events in a Distributed System", CACM 21(7), 1978;  *)
(* Mattern, "Virtual Time and Global States of Distributed Systems", 1989. *)
(*                                                                         *)
(* A process has three kinds of event: a local one, sending a message, and *)
(* receiving one. It stamps each event with both clocks. The properties    *)
(* compare the stamps with the relation "happened before", which is        *)
(* defined without any clock.                                              *)
(*                                                                         *)
(* A message may arrive late, twice or never. Left out: crashes, and what  *)
(* the messages are about.                                                 *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Process,
  Increment,  \* the amounts by which an event may advance a Lamport clock
  None

ASSUME Increment \subseteq Nat \ {0}

VARIABLES
  time,       \* time[p]: the Lamport clock of process p
  vector,     \* vector[p][q]: how many events of q process p knows of
  events,     \* events[p]: the events of p. Only the properties need this
  messages    \* every message ever sent

vars == <<time, vector, events, messages>>

\* An event is named by its process and its number. The `cause' of a receipt is
\* the event that sent the message.
Event == UNION {{<<p, n>> : n \in 1 .. Len(events[p])} : p \in Process}
Vector == [Process -> Nat]

TypeOK ==
  /\ time \in [Process -> Nat]
  /\ vector \in [Process -> Vector]
  /\ \A p \in Process : events[p] \in
       Seq([time : Nat, vector : Vector, cause : Event \cup {None}])
  /\ messages \subseteq [type : {"Note"}, source : Process, dest : Process,
                         time : Nat, vector : Vector, number : Nat]

Init ==
  /\ time = [p \in Process |-> 0]
  /\ vector = [p \in Process |-> [q \in Process |-> 0]]
  /\ events = [p \in Process |-> << >>]
  /\ messages = {}

Max(m, n) == IF m > n THEN m ELSE n

-----------------------------------------------------------------------------
\* Every event advances the Lamport clock from the time t, and adds one to the
\* process's own entry in the vector v.
Tick(p, t, v, cause) ==
  /\ \E d \in Increment : time' = [time EXCEPT ![p] = t + d]
  /\ vector' = [vector EXCEPT ![p] = [v EXCEPT ![p] = @ + 1]]
  /\ events' = [events EXCEPT ![p] =
       Append(@, [time |-> time'[p], vector |-> vector'[p], cause |-> cause])]

Local(p) ==
  /\ Tick(p, time[p], vector[p], None)
  /\ UNCHANGED messages

\* A message carries the stamps of the event that sends it.
Send(p, q) ==
  /\ Tick(p, time[p], vector[p], None)
  /\ messages' = messages \cup
       {[type |-> "Note", source |-> p, dest |-> q, time |-> time'[p],
         vector |-> vector'[p], number |-> Len(events'[p])]}

\* The receiver first catches up with the sender, on both clocks.
MergedTime(p, m) == Max(time[p], m.time)
MergedVector(p, m) == [q \in Process |-> Max(vector[p][q], m.vector[q])]

Receive(p, m) ==
  /\ m.dest = p
  /\ Tick(p, MergedTime(p, m), MergedVector(p, m), <<m.source, m.number>>)
  /\ UNCHANGED messages

Next ==
  \E p \in Process :
    \/ Local(p)
    \/ \E q \in Process \ {p} : Send(p, q)
    \/ \E m \in messages : Receive(p, m)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
At(e) == events[e[1]][e[2]]

\* The events that happened before e: the previous event of its process, the
\* sending of its message, and all that happened before those.
RECURSIVE Past(_)
Past(e) ==
  LET direct == {<<e[1], e[2] - 1>>, At(e).cause} \ {<<e[1], 0>>, None}
  IN  direct \cup UNION {Past(d) : d \in direct}

\* Lamport's clock condition: what happened before has an earlier time.
ClockConditionInv ==
  \A f \in Event : \A e \in Past(f) : At(e).time < At(f).time

IsLess(v, w) == v # w /\ \A p \in Process : v[p] <= w[p]

\* One event happened before another exactly if its vector is less.
VectorIffInv ==
  \A f \in Event :
    Past(f) = {e \in Event : IsLess(At(e).vector, At(f).vector)}

\* Lamport clocks do NOT have this property: an event with an earlier time may
\* be concurrent.
ConverseInv ==
  \A e, f \in Event : At(e).time < At(f).time => e \in Past(f)
=============================================================================
