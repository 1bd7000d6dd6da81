------------------------- MODULE TcpRetransmission -------------------------
(***************************************************************************)
(* The retransmissions of one sender, and its retransmission timeout       *)
(* (RTO): exponential backoff, Karn's rule and the RTO after a lost SYN    *)
(* (RFC 6298), and the repair of several losses in one window (RFC 6582).  *)
(* Positions are in bytes from the oldest unacknowledged one. A SYN or a   *)
(* FIN counts as one byte.                                                 *)
(*                                                                         *)
(* Not modelled: the windows, which limit how much is sent, and the        *)
(* smoothing of round-trip times. A sample may give any RTO within the     *)
(* bounds.                                                                 *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
    MinRto,     \* the smallest RTO, which is also the initial one
    MaxRto,
    MaxFlight   \* a bound on the unacknowledged bytes

ASSUME 0 < MinRto /\ MinRto <= MaxRto

VARIABLES
    phase,      \* "closed", "handshake" or "open"
    flight,     \* the unacknowledged bytes
    recover,    \* those that were sent before the last loss
    resent,     \* those that were retransmitted since that loss
    timed,      \* the end of the segment whose round trip is timed, or 0
    rto         \* rounded down to whole ticks

vars == <<phase, flight, recover, resent, timed, rto>>

Min(m, n) == IF m < n THEN m ELSE n
Max(m, n) == IF m > n THEN m ELSE n

TypeOK ==
    /\ phase \in {"closed", "handshake", "open"}
    /\ flight \in 0..MaxFlight
    /\ {recover, resent, timed} \subseteq 0..flight
    /\ rto \in MinRto..MaxRto

Init ==
    /\ phase = "closed" /\ rto = MinRto
    /\ flight = 0 /\ recover = 0 /\ resent = 0 /\ timed = 0

----------------------------------------------------------------------------
NothingInFlight == flight' = 0 /\ recover' = 0 /\ resent' = 0 /\ timed' = 0

SendSyn ==
    /\ phase = "closed"
    /\ phase' = "handshake" /\ flight' = 1
    /\ UNCHANGED <<recover, resent, timed, rto>>

\* The SYN may have timed out because the path is slow (RFC 6298, section 5.7).
RtoAfterLostSyn == Min(3 * MinRto, MaxRto)

Establish ==
    /\ phase = "handshake"
    /\ phase' = "open" /\ NothingInFlight
    /\ rto' = IF recover > 0 THEN RtoAfterLostSyn ELSE MinRto

\* The connection ends, or its host crashes.
Drop == phase' = "closed" /\ rto' = MinRto /\ NothingInFlight

\* New data. A host with a clock times one segment at a time.
Send(bytes, hasClock) ==
    /\ phase = "open"
    /\ flight' = flight + bytes
    /\ timed' = IF timed = 0 /\ hasClock THEN flight' ELSE timed
    /\ UNCHANGED <<phase, recover, resent, rto>>

\* The fraction of a tick doubles too.
BackOff == \E carry \in {0, 1} : rto' = Min(2 * rto + carry, MaxRto)

\* Karn's rule: an ACK could now be for either copy.
StopTiming == timed' = 0

\* A loss begins a recovery, which retransmits the bytes up to `end'.
Recover(end) ==
    /\ recover' = flight /\ resent' = end /\ StopTiming
    /\ UNCHANGED <<phase, flight>>

Timeout(end) == Recover(end) /\ BackOff

FastRetransmit(end) ==
    phase = "open" /\ recover = 0 /\ Recover(end) /\ UNCHANGED rto

\* The timer expires at a zero window, which is no loss.
Probe ==
    /\ phase = "open" /\ flight <= 1 /\ recover = 0
    /\ flight' = 1 /\ resent' = flight /\ StopTiming /\ BackOff
    /\ UNCHANGED <<phase, recover>>

\* A window admits more lost bytes, or the probe that the peer has discarded.
Resend(end) ==
    /\ phase = "open"
    /\ resent' = Max(resent, end) /\ StopTiming
    /\ UNCHANGED <<phase, flight, recover, rto>>

\* A partial ACK that covers all retransmissions shows the next loss.
ShowsLoss(bytes) == resent <= bytes /\ bytes < recover

\* The same step retransmits the remaining bytes up to `end', which may be 0.
Ack(bytes, end, newRto) ==
    /\ phase = "open"
    /\ ShowsLoss(bytes) => end > 0
    /\ timed \notin 1..bytes => newRto = rto
    /\ flight' = flight - bytes
    /\ recover' = Max(recover - bytes, 0)
    /\ resent' = Max(resent - bytes, end)
    /\ IF end > 0 THEN StopTiming ELSE timed' = Max(timed - bytes, 0)
    /\ rto' = newRto
    /\ UNCHANGED phase

Next ==
    \/ SendSyn \/ Establish \/ Probe \/ Drop
    \/ \E bytes \in 1..(MaxFlight - flight), hasClock \in BOOLEAN :
         Send(bytes, hasClock)
    \/ \E end \in 1..flight : Timeout(end) \/ FastRetransmit(end) \/ Resend(end)
    \/ \E bytes \in 1..flight, newRto \in MinRto..MaxRto :
         \E end \in 0..(flight - bytes) : Ack(bytes, end, newRto)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* Throughout a recovery the oldest byte has been retransmitted, so a second
\* timeout is needed only if a retransmission or its ACK is lost.
RecoveryContinuesInv == recover > 0 => resent > 0

\* The byte whose round trip is timed was sent only once.
KarnInv == timed > 0 => timed > resent

\* Data does not start with the RTO that was too short for the SYN.
SlowPathProp ==
    [][phase = "handshake" /\ phase' = "open" /\ rto > MinRto
         => rto' > MinRto]_vars

============================================================================
