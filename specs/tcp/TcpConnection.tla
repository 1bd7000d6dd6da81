--------------------------- MODULE TcpConnection ---------------------------
(***************************************************************************)
(* The lifecycle of TCP connections between two hosts on one port: the     *)
(* three-way handshake, FINs, resets and TIME-WAIT, with sequence numbers  *)
(* that wrap around.  RFC 9293, sections 3.4 to 3.6 and 3.10.              *)
(*                                                                         *)
(* A segment stays in `net', so it may arrive late, twice or never.  Old   *)
(* segments must neither open a connection nor become a part of a later    *)
(* one, even after a crash.                                                *)
(*                                                                         *)
(* Not modelled: pipelining and flow control, which TcpStream.tla has.     *)
(* A host sends one byte at a time, and waits for its acknowledgement.     *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
    Client,     \* the hosts that connect, send and abort
    Server,     \* the hosts that listen
    Half,       \* half the number of sequence numbers: 2^31
    FirstIsn,   \* a host's first initial sequence number (ISN)
    Step,       \* the increase of the ISN from one connection to the next
    Window,     \* the receive window
    MaxOpen,    \* a bound: a host opens only while it has used fewer ISNs
    MaxAnswer,  \* a bound: the same for answering a SYN
    MaxBytes    \* a bound on the bytes of one connection

VARIABLES
    tcb,        \* tcb[h]: the transmission control block of host h
    count,      \* count[h]: the number of ISNs that h has used
    net         \* the segments in flight

vars == <<tcb, count, net>>

Host == {"alice", "bob"}
Peer(h) == IF h = "alice" THEN "bob" ELSE "alice"

\* Sequence numbers form a circle, so only differences can be compared.
Number == -Half..Half - 1
Plus(n, length) == ((n + length + Half) % (2 * Half)) - Half
Distance(from, to) == Plus(to, -from)

Isn(h, id) == Plus(FirstIsn, (id - 1) * Step)

Synchronized == {"ESTABLISHED", "FIN-WAIT-1", "FIN-WAIT-2", "CLOSE-WAIT",
                 "CLOSING", "LAST-ACK", "TIME-WAIT"}

\* una, nxt and rcv are SND.UNA, SND.NXT and RCV.NXT.  Only properties read
\* `id', which numbers a host's connections, and `peers', the connections of
\* the other host whose segments have had an effect on this one.
Closed == [state |-> "CLOSED", passive |-> FALSE, una |-> 0, nxt |-> 0,
           rcv |-> 0, id |-> 0, peers |-> {}]
Listening == [Closed EXCEPT !.state = "LISTEN", !.passive = TRUE]

TypeOK ==
    /\ \A h \in Host :
        /\ tcb[h].state \in Synchronized \cup
               {"CLOSED", "LISTEN", "SYN-SENT", "SYN-RECEIVED"}
        /\ {tcb[h].una, tcb[h].nxt, tcb[h].rcv} \subseteq Number
    /\ count \in [Host -> Nat]
    /\ net \subseteq
        [type : {"Syn", "SynAck", "Ack", "Data", "Fin", "Reset"},
         source : Host, seq : Number, ack : Number, id : Nat]

Init ==
    /\ tcb = [h \in Host |-> Closed]
    /\ count = [h \in Host |-> 0]
    /\ net = {}

Segment(h, t, type, seq) ==
    [type |-> type, source |-> h, seq |-> seq, ack |-> t.rcv,
     id |-> IF type = "Reset" THEN 0 ELSE t.id]

End(m) == IF m.type \in {"Ack", "Reset"} THEN m.seq ELSE Plus(m.seq, 1)

\* Host h takes the control block t, and sends these segments.
Become(h, t, segments) ==
    /\ tcb' = [tcb EXCEPT ![h] = IF t.state = "CLOSED" THEN Closed ELSE t]
    /\ net' = net \cup segments

WithIsn(h, t) ==
    LET isn == Isn(h, count[h] + 1)
    IN  [t EXCEPT !.id = count[h] + 1, !.una = isn, !.nxt = Plus(isn, 1)]

----------------------------------------------------------------------------
(***************************************************************************)
(* The user's calls, and the timers.                                       *)
(***************************************************************************)
Connect(h) ==
    LET t == WithIsn(h, [Closed EXCEPT !.state = "SYN-SENT"])
    IN  /\ tcb[h].state = "CLOSED" /\ count[h] < MaxOpen
        /\ count' = [count EXCEPT ![h] = t.id]
        /\ Become(h, t, {Segment(h, t, "Syn", t.una)})

Listen(h) ==
    /\ tcb[h].state = "CLOSED" /\ count[h] < MaxOpen
    /\ Become(h, Listening, {})
    /\ UNCHANGED count

Transmit(h, type, state) ==
    LET t == tcb[h]
    IN  /\ t.una = t.nxt
        /\ Become(h, [t EXCEPT !.state = state, !.nxt = Plus(@, 1)],
                  {Segment(h, t, type, t.nxt)})
        /\ UNCHANGED count

Send(h) ==
    /\ tcb[h].state \in {"ESTABLISHED", "CLOSE-WAIT"}
    /\ Distance(Isn(h, tcb[h].id), tcb[h].nxt) <= MaxBytes
    /\ Transmit(h, "Data", tcb[h].state)

Close(h) ==
    /\ tcb[h].state \in {"ESTABLISHED", "CLOSE-WAIT"}
    /\ Transmit(h, "Fin", IF tcb[h].state = "ESTABLISHED" THEN "FIN-WAIT-1"
                                                          ELSE "LAST-ACK")

\* No TIME-WAIT follows an abort.
Abort(h) ==
    /\ tcb[h].state \notin {"CLOSED", "LISTEN"}
    /\ Become(h, Closed, {Segment(h, tcb[h], "Reset", tcb[h].nxt)})
    /\ UNCHANGED count

\* A crash is an Abort whose reset never arrives, so only the comparison with
\* the code needs hosts that crash.  The count of ISNs is durable.
Crashable == {}

Crash(h) == tcb[h] # Closed /\ Become(h, Closed, {}) /\ UNCHANGED count

OldestType(t) ==
    CASE t.state = "SYN-SENT" -> "Syn"
      [] t.state = "SYN-RECEIVED" -> "SynAck"
      [] t.state \in {"ESTABLISHED", "CLOSE-WAIT"} -> "Data"
      [] OTHER -> "Fin"

Retransmit(h) ==
    LET t == tcb[h]
    IN  /\ t.una # t.nxt
        /\ Become(h, t, {Segment(h, t, OldestType(t), t.una)})
        /\ UNCHANGED count

\* The segments that outlive TIME-WAIT, which lasts two segment lifetimes.
Survivors == {}

EndTimeWait(h) ==
    /\ tcb[h].state = "TIME-WAIT"
    /\ tcb' = [tcb EXCEPT ![h] = Closed]
    /\ net' = Survivors
    /\ UNCHANGED count

----------------------------------------------------------------------------
(***************************************************************************)
(* The segment m arrives at the host Dest(m).                              *)
(***************************************************************************)
Dest(m) == Peer(m.source)
At(m) == tcb[Dest(m)]
Ack(m, t) == Segment(Dest(m), t, "Ack", t.nxt)

\* The SYN may be an old duplicate, so the peer must confirm this end's ISN.
AfterSyn == "SYN-RECEIVED"

ReceiveSyn(m) ==
    /\ m.type = "Syn"
    /\ \/ At(m).state = "LISTEN" /\ count[Dest(m)] < MaxAnswer
       \/ At(m).state = "SYN-SENT"
    /\ LET h == Dest(m)
           own == IF At(m).state = "LISTEN" THEN WithIsn(h, At(m)) ELSE At(m)
           t == [own EXCEPT !.state = AfterSyn, !.rcv = End(m),
                            !.peers = {m.id}]
       IN  /\ count' = [count EXCEPT ![h] = t.id]
           /\ Become(h, t, {Segment(h, t, "SynAck", t.una)})

ReceiveSynAck(m) ==
    LET t == [At(m) EXCEPT !.state = "ESTABLISHED", !.una = m.ack,
                           !.rcv = End(m), !.peers = {m.id}]
    IN  /\ m.type = "SynAck" /\ At(m).state = "SYN-SENT" /\ m.ack = At(m).nxt
        /\ Become(Dest(m), t, {Ack(m, t)})
        /\ UNCHANGED count

\* The segment belongs to no connection that its receiver knows.
IsStray(m) ==
    \/ At(m).state = "CLOSED"
    \/ At(m).state = "LISTEN" /\ m.type # "Syn"
    \/ /\ At(m).state \in {"SYN-SENT", "SYN-RECEIVED"}
       /\ m.type # "Syn" /\ m.ack # At(m).nxt

Refuse(m) ==
    /\ m.type # "Reset" /\ IsStray(m)
    /\ net' = net \cup {[type |-> "Reset", source |-> Dest(m), seq |-> m.ack,
                         ack |-> End(m), id |-> 0]}
    /\ UNCHANGED <<tcb, count>>

\* RFC 5961: only the exact sequence number is accepted.
IsValidReset(m) ==
    IF At(m).state = "SYN-SENT" THEN m.ack = At(m).nxt ELSE m.seq = At(m).rcv

\* RFC 1337: a reset does not end TIME-WAIT.
ReceiveReset(m) ==
    /\ m.type = "Reset" /\ IsValidReset(m)
    /\ At(m).state \notin {"CLOSED", "LISTEN", "TIME-WAIT"}
    /\ Become(Dest(m), IF At(m).state = "SYN-RECEIVED" /\ At(m).passive
                       THEN Listening ELSE Closed, {})
    /\ UNCHANGED count

KnowsPeer(m) == At(m).state \in Synchronized \cup {"SYN-RECEIVED"}

IsAcceptable(m) ==
    /\ m.type \notin {"Syn", "Reset"} /\ KnowsPeer(m) /\ ~IsStray(m)
    /\ Distance(At(m).rcv, End(m)) >= 0
    /\ Distance(At(m).rcv, m.seq) <= Window
    /\ Distance(At(m).nxt, m.ack) <= 0

\* Any other segment is dropped, and answered with the current numbers.
Challenge(m) ==
    /\ KnowsPeer(m)
    /\ IF m.type = "Reset" THEN ~IsValidReset(m) /\ At(m).state # "TIME-WAIT"
                           ELSE ~IsStray(m) /\ ~IsAcceptable(m)
    /\ net' = net \cup {Ack(m, At(m))}
    /\ UNCHANGED <<tcb, count>>

Acknowledged(t, m) ==
    IF t.una = t.nxt \/ m.ack # t.nxt THEN t
    ELSE [t EXCEPT !.una = m.ack, !.peers = @ \cup {m.id},
                   !.state = CASE @ = "SYN-RECEIVED" -> "ESTABLISHED"
                               [] @ = "FIN-WAIT-1" -> "FIN-WAIT-2"
                               [] @ = "CLOSING" -> "TIME-WAIT"
                               [] @ = "LAST-ACK" -> "CLOSED"
                               [] OTHER -> @]

ReceiveAck(m) ==
    LET t == Acknowledged(At(m), m)
    IN  /\ m.type \in {"Ack", "SynAck"} /\ IsAcceptable(m)
        /\ Become(Dest(m), t, IF m.type = "Ack" THEN {} ELSE {Ack(m, t)})
        /\ UNCHANGED count

AfterFin == [state \in {"ESTABLISHED", "FIN-WAIT-1", "FIN-WAIT-2"} |->
                CASE state = "ESTABLISHED" -> "CLOSE-WAIT"
                  [] state = "FIN-WAIT-1" -> "CLOSING"
                  [] OTHER -> "TIME-WAIT"]

Taken(t, m) ==
    IF m.seq # t.rcv \/ t.state \notin DOMAIN AfterFin THEN t
    ELSE [t EXCEPT !.rcv = End(m), !.peers = @ \cup {m.id},
                   !.state = IF m.type = "Fin" THEN AfterFin[@] ELSE @]

Receive(m) ==
    LET t == Taken(Acknowledged(At(m), m), m)
    IN  /\ m.type \in {"Data", "Fin"} /\ IsAcceptable(m)
        /\ Become(Dest(m), t, {Ack(m, t)})
        /\ UNCHANGED count

----------------------------------------------------------------------------
Arrive(m) ==
    \/ ReceiveSyn(m) \/ ReceiveSynAck(m) \/ ReceiveAck(m) \/ Receive(m)
    \/ Refuse(m) \/ ReceiveReset(m) \/ Challenge(m)

Next ==
    \/ \E h \in Client : Connect(h) \/ Send(h) \/ Abort(h)
    \/ \E h \in Server : Listen(h)
    \/ \E h \in Host : Close(h) \/ Retransmit(h) \/ EndTimeWait(h)
    \/ \E m \in net : Arrive(m)
    \/ \E h \in Crashable : Crash(h)

Spec == Init /\ [][Next]_vars

============================================================================
