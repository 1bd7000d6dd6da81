------------------------- MODULE StreamsAndSnapshots -------------------------
(***************************************************************************)
(* What an application sees in one direction of one connection: a FIFO     *)
(* queue for each stream, and a register that may skip values but never    *)
(* goes back.  Bytes and values are identified by their position.          *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS Stream, MaxBytes

VARIABLES
    written,      \* of each stream, the number of bytes written
    read,         \* and the length of the prefix that was read
    published,    \* the number of snapshots
    latest        \* the one that the reader has

vars == <<written, read, published, latest>>

Init ==
    /\ written = [s \in Stream |-> 0] /\ read = written
    /\ published = 0 /\ latest = 0

Write(s) ==
    /\ \E k \in written[s]..MaxBytes : written' = [written EXCEPT ![s] = k]
    /\ UNCHANGED <<read, published, latest>>

Read(s) ==
    /\ \E k \in read[s]..written[s] : read' = [read EXCEPT ![s] = k]
    /\ UNCHANGED <<written, published, latest>>

Publish == published' = published + 1 /\ UNCHANGED <<written, read, latest>>

Update ==
    latest' \in latest..published /\ UNCHANGED <<written, read, published>>

Next == Publish \/ Update \/ \E s \in Stream : Write(s) \/ Read(s)

Spec == Init /\ [][Next]_vars

=============================================================================
