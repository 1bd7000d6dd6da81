---------------------- MODULE TcpConnectionProperties ----------------------
(***************************************************************************)
(* The properties of TcpConnection.tla, and the fairness that they need.   *)
(***************************************************************************)
EXTENDS TcpConnection, FiniteSets

\* A connection takes segments from only one connection of its peer.
NoCrossIncarnationInv == \A h \in Host : Cardinality(tcb[h].peers) <= 1

\* Two synchronized hosts are connected to each other, and neither has
\* received more than the other has sent.
SynchronizedAgreeInv ==
    (\A h \in Host : tcb[h].state \in Synchronized) =>
        \A h \in Host :
            /\ tcb[h].peers = {tcb[Peer(h)].id}
            /\ tcb[h].rcv \in {tcb[Peer(h)].una, tcb[Peer(h)].nxt}

\* No old reset ends a connection whose two ends are established.
ResetInWindowProp ==
    [][(\A h \in Host : tcb[h].state = "ESTABLISHED") =>
            ~\E m \in net : ReceiveReset(m)]_vars

\* Users close.  Only finitely many arrivals change the state, so one
\* condition for all segments suffices.
Fairness ==
    /\ \A h \in Host :
        WF_vars(Close(h) \/ Retransmit(h)) /\ WF_vars(EndTimeWait(h))
    /\ WF_vars(\E m \in net : Arrive(m))

FairSpec == Spec /\ Fairness

\* Every connection ends at both hosts.  A SYN may wait for ever for a server.
EventuallyClosedProp ==
    <>[](\A h \in Host : tcb[h].state \in {"CLOSED", "LISTEN", "SYN-SENT"})

============================================================================
