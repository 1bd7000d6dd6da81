--------------------------- MODULE TcpCongestion ---------------------------
(***************************************************************************)
(* The congestion control of one TCP sender, in bytes: fast retransmit,    *)
(* fast recovery, and slow start after a timeout.  RFC 5681 and RFC 6582.  *)
(*                                                                         *)
(* The module says when the congestion window changes.  A controller       *)
(* chooses the new size, so NewReno and CUBIC both fit.                    *)
(*                                                                         *)
(* Not modelled: the network and the receiver.  Any ACK may arrive, as it  *)
(* may from a receiver that cheats.  specs/congestion-control has both.    *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
    Mss,            \* the maximum segment size
    InitialWindow,  \* in segments
    Threshold,      \* the number of duplicate ACKs that show a loss: 3
    MaxWindow,      \* a bound on the congestion window
    MaxFlight       \* the receive window

VARIABLES
    phase,      \* "closed", "open", "recovery" or "timeout"
    cwnd,       \* the congestion window, in whole segments
    flight,     \* the bytes that are sent and not acknowledged
    lost,       \* the last of those, which wait for their retransmission
    recover,    \* the first of those, which were sent before the last loss
    dups,       \* the duplicate ACKs
    partial     \* acknowledged bytes that do not yet make a segment

vars == <<phase, cwnd, flight, lost, recover, dups, partial>>

Min(m, n) == IF m < n THEN m ELSE n
Max(m, n) == IF m > n THEN m ELSE n
Segments(bytes) == (bytes + Mss - 1) \div Mss

TypeOK ==
    /\ phase \in {"closed", "open", "recovery", "timeout"}
    /\ cwnd \in 1..MaxWindow
    /\ flight \in 0..MaxFlight /\ recover \in 0..flight /\ lost \in 0..recover
    /\ dups \in 0..Max(Threshold, Segments(MaxFlight))
    /\ partial \in 0..Mss - 1

Init ==
    /\ phase = "closed" /\ cwnd = 1
    /\ flight = 0 /\ lost = 0 /\ recover = 0 /\ dups = 0 /\ partial = 0

----------------------------------------------------------------------------
\* The window starts at one segment if the SYN was lost.
Open(size) ==
    /\ phase = "closed" /\ size \in {1, InitialWindow}
    /\ phase' = "open" /\ cwnd' = size
    /\ UNCHANGED <<flight, lost, recover, dups, partial>>

\* The connection ends in any way.
Drop ==
    /\ phase' = "closed" /\ cwnd' = 1
    /\ flight' = 0 /\ lost' = 0 /\ recover' = 0 /\ dups' = 0 /\ partial' = 0

\* Lost bytes go first.  Each duplicate ACK admits one more segment.
Send(bytes) ==
    /\ phase # "closed"
    /\ flight - lost + bytes <= Min(MaxFlight, (cwnd + dups) * Mss)
    /\ lost' = Max(0, lost - bytes)
    /\ flight' = flight + Max(0, bytes - lost)
    /\ UNCHANGED <<phase, cwnd, recover, dups, partial>>

\* Appropriate byte counting, RFC 3465.
IsWholeSegment(bytes) == partial + bytes >= Mss

Grow(bytes, size) ==
    IF Segments(flight - lost) < cwnd THEN size = cwnd /\ UNCHANGED partial
    ELSE /\ IF IsWholeSegment(bytes) THEN size >= cwnd ELSE size = cwnd
         /\ partial' = (partial + bytes) % Mss

\* In recovery, a partial ACK retransmits the next segment.  After a timeout,
\* the phase lasts until an ACK goes beyond `recover'.
Ack(bytes, size) ==
    /\ bytes \in 1..flight
    /\ flight' = flight - bytes
    /\ lost' = Min(lost, flight')
    /\ recover' = Max(0, recover - bytes)
    /\ cwnd' = size
    /\ IF phase = "recovery"
       THEN /\ phase' = IF bytes < recover THEN phase ELSE "open"
            /\ dups' = IF bytes < recover
                       THEN Max(0, dups + 1 - Segments(bytes)) ELSE 0
            /\ size = cwnd /\ UNCHANGED partial
       ELSE /\ phase' = IF bytes <= recover THEN phase ELSE "open"
            /\ dups' = 0
            /\ Grow(bytes, size)

IsLoss == phase = "open" /\ dups + 1 = Threshold

DupAck ==
    /\ flight > 0 /\ phase # "timeout" /\ ~IsLoss
    /\ dups' = Min(dups + 1, Max(Threshold, Segments(flight)))
    /\ UNCHANGED <<phase, cwnd, flight, lost, recover, partial>>

\* The oldest segment is retransmitted.  At most 7/10 of the window remain.
FastRetransmit(size) ==
    /\ flight > 0 /\ IsLoss
    /\ size <= Min(cwnd, Max(2, (7 * Segments(flight)) \div 10))
    /\ phase' = "recovery" /\ cwnd' = size
    /\ recover' = flight /\ dups' = Threshold
    /\ UNCHANGED <<flight, lost, partial>>

Timeout ==
    /\ flight > 0
    /\ phase' = "timeout" /\ cwnd' = 1
    /\ lost' = flight /\ recover' = flight /\ dups' = 0
    /\ UNCHANGED <<flight, partial>>

IdleRestart ==
    /\ flight = 0 /\ cwnd > InitialWindow
    /\ cwnd' = InitialWindow
    /\ UNCHANGED <<phase, flight, lost, recover, dups, partial>>

Next ==
    \/ \E size \in 1..MaxWindow :
        \/ Open(size) \/ FastRetransmit(size)
        \/ \E bytes \in 1..flight : Ack(bytes, size)
    \/ \E bytes \in 1..MaxFlight : Send(bytes)
    \/ DupAck \/ Timeout \/ IdleRestart \/ Drop

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* A sender sends only within its congestion window.
WithinWindowProp ==
    [][flight' - lost' > flight - lost =>
            Segments(flight' - lost') <= cwnd + dups]_vars

\* A fast retransmit waits until the bytes of the last loss are acknowledged.
ReduceOncePerWindowProp ==
    [][phase' = "recovery" /\ phase # "recovery" => recover = 0]_vars

\* A receiver gains nothing by acknowledging a segment in pieces.
NoAckDivisionProp ==
    [][phase # "closed" /\ cwnd' > cwnd =>
            partial + flight - flight' >= Mss]_vars

============================================================================
