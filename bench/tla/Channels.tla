------------------------------ MODULE Channels ------------------------------
(* Ricart and Agrawala's mutual exclusion over a matrix of FIFO channels: a   *)
(* function of functions of sequences of records, and a state constraint.     *)
EXTENDS Naturals, Sequences
CONSTANTS N, ClockMax
VARIABLES clock, phase, stamp, granted, deferred, channel
vars == <<clock, phase, stamp, granted, deferred, channel>>

Node == 1 .. N
Max(a, b) == IF a > b THEN a ELSE b
Request(time) == [type |-> "request", time |-> time]
Reply(time) == [type |-> "reply", time |-> time]
Message == [type : {"request", "reply"}, time : Nat]

TypeOK ==
  /\ clock \in [Node -> Nat]
  /\ phase \in [Node -> {"idle", "waiting", "critical"}]
  /\ stamp \in [Node -> Nat]
  /\ granted \in [Node -> SUBSET Node]
  /\ deferred \in [Node -> SUBSET Node]
  /\ channel \in [Node -> [Node -> Seq(Message)]]

Init ==
  /\ clock = [n \in Node |-> 0]
  /\ phase = [n \in Node |-> "idle"]
  /\ stamp = [n \in Node |-> 0]
  /\ granted = [n \in Node |-> {}]
  /\ deferred = [n \in Node |-> {}]
  /\ channel = [n \in Node |-> [m \in Node |-> <<>>]]

Multicast(n, dests, message) ==
  [m \in Node |-> IF m \in dests THEN Append(channel[n][m], message)
                                 ELSE channel[n][m]]

Ask(n) ==
  /\ phase[n] = "idle"
  /\ phase' = [phase EXCEPT ![n] = "waiting"]
  /\ clock' = [clock EXCEPT ![n] = @ + 1]
  /\ stamp' = [stamp EXCEPT ![n] = clock[n] + 1]
  /\ channel' = [channel EXCEPT ![n] =
                   Multicast(n, Node \ {n}, Request(clock[n] + 1))]
  /\ UNCHANGED <<granted, deferred>>

HasPriority(n, m, time) ==
  /\ phase[n] # "idle"
  /\ stamp[n] < time \/ (stamp[n] = time /\ n < m)

ReceiveRequest(n, m) ==
  /\ channel[m][n] # <<>>
  /\ LET message == Head(channel[m][n])
         time == Max(clock[n], message.time) + 1
     IN /\ message.type = "request"
        /\ clock' = [clock EXCEPT ![n] = time]
        /\ IF HasPriority(n, m, message.time)
           THEN /\ deferred' = [deferred EXCEPT ![n] = @ \cup {m}]
                /\ channel' = [channel EXCEPT ![m][n] = Tail(@)]
           ELSE /\ channel' = [channel EXCEPT ![m][n] = Tail(@),
                                              ![n][m] = Append(@, Reply(time))]
                /\ UNCHANGED deferred
  /\ UNCHANGED <<phase, stamp, granted>>

ReceiveReply(n, m) ==
  /\ channel[m][n] # <<>>
  /\ LET message == Head(channel[m][n])
     IN /\ message.type = "reply"
        /\ clock' = [clock EXCEPT ![n] = Max(@, message.time) + 1]
  /\ granted' = [granted EXCEPT ![n] = @ \cup {m}]
  /\ channel' = [channel EXCEPT ![m][n] = Tail(@)]
  /\ UNCHANGED <<phase, stamp, deferred>>

Enter(n) ==
  /\ phase[n] = "waiting"
  /\ \A m \in Node \ {n} : m \in granted[n]
  /\ phase' = [phase EXCEPT ![n] = "critical"]
  /\ UNCHANGED <<clock, stamp, granted, deferred, channel>>

Leave(n) ==
  /\ phase[n] = "critical"
  /\ phase' = [phase EXCEPT ![n] = "idle"]
  /\ channel' = [channel EXCEPT ![n] =
                   Multicast(n, deferred[n], Reply(clock[n]))]
  /\ granted' = [granted EXCEPT ![n] = {}]
  /\ deferred' = [deferred EXCEPT ![n] = {}]
  /\ UNCHANGED <<clock, stamp>>

Next ==
  \/ \E n \in Node : Ask(n) \/ Enter(n) \/ Leave(n)
  \/ \E n \in Node : \E m \in Node \ {n} :
       ReceiveRequest(n, m) \/ ReceiveReply(n, m)
Spec == Init /\ [][Next]_vars

ClockBound == \A n \in Node : clock[n] <= ClockMax
Exclusion ==
  \A n, m \in Node : phase[n] = "critical" /\ phase[m] = "critical" => n = m
ShortChannels == \A n, m \in Node : Len(channel[n][m]) <= 2
=============================================================================
