--------------------------- MODULE MCTlsHandshake ---------------------------
(***************************************************************************)
(* Bounds for MCTlsHandshake*.cfg, and the faulty definitions that         *)
(* MCTlsHandshakeBroken*.cfg substitute.                                   *)
(***************************************************************************)
EXTENDS TlsHandshake

Yes == TRUE
Always(hello) == TRUE
Never(c) == FALSE /\ UNCHANGED vars

\* Without an attacker, servers receive only the hellos of clients.
Spoken == {client[c][1] : c \in DOMAIN client}

\* Each of these hellos arrives once, and the server loses no ticket.
Unanswered ==
    {hello \in Spoken : \A s \in DOMAIN server : server[s][1] # hello}
ResumesIfGood(hello) == {IsGood(hello.ticket)}

\* A client has one handshake at a time.
AskInTurn(ticket) ==
    /\ Len(client) < MaxClient
    /\ \A c \in DOMAIN client : ~IsPending(c)
    /\ ticket = 0 \/ HasTicket(ticket)
    /\ client' = Append(client,
         <<[share |-> Len(client) + 1, groups |-> Group, ticket |-> ticket]>>)
    /\ UNCHANGED <<aborted, server, finished, leaked>>

\* The attacker can leave out the strong group, and no more.
SpokenOrWeak ==
    Spoken \cup {[hello EXCEPT !.groups = {Weak}] : hello \in Spoken}

\* The attacker changes no groups.
HelloOfAllGroups ==
    [share : 0..Len(client), groups : {Group}, ticket : {0} \cup finished]

----------------------------------------------------------------------------
(***************************************************************************)
(* Bugs.                                                                   *)
(***************************************************************************)

\* The server signs its share, but not the ClientHello.
SignedShare(transcript) ==
    <<transcript[2].share, transcript[2].certificate>>

\* Finished is not verified.
CanFinishAlways(transcript, side) == TRUE

\* Each server remembers the tickets that it has seen, and there are many.
IsGoodHere(ticket) == ticket # 0

\* The client encrypts the secret for the server's certificate, as it could
\* up to TLS 1.2.
KnowsSecretAfterLeak(transcript) ==
    \/ leaked
    \/ transcript[1].share = 0
    \/ transcript[2].share = 0
    \/ transcript[2].group = Weak

----------------------------------------------------------------------------
\* Expected to fail: 0-RTT data is protected only by the ticket's key, so a
\* later leak reveals it.
DebugEarlyForwardSecrecy ==
    \A c \in DOMAIN client :
        client[c][1].ticket # 0 => ~KnowsTicket(client[c][1].ticket)

\* Expected to fail: a server does not authenticate its clients.
DebugClientAuth ==
    \A s \in finished : \E c \in DOMAIN client : client[c] = server[s]

============================================================================
