---------------------------- MODULE TlsHandshake ----------------------------
(***************************************************************************)
(* The handshake of TLS 1.3 (RFC 8446, sections 2 and 4): a client and a   *)
(* server agree on a key, over a network that an attacker controls.        *)
(*                                                                         *)
(* Cryptography is symbolic (Dolev and Yao, 1983). The attacker can make a *)
(* signature, a Finished or a PSK binder only if she knows the key, or has *)
(* seen one for the same transcript. So there is no variable for messages: *)
(* each action takes any message that she can construct. That covers loss, *)
(* replay, modification and a man in the middle.                           *)
(*                                                                         *)
(* A transcript is <<hello, answer>>. Key shares and tickets have the      *)
(* number of the handshake that made them; 0 is the attacker's share, or   *)
(* no ticket.                                                              *)
(*                                                                         *)
(* Not modelled: the encryption of the handshake, which hides the          *)
(* certificate from eavesdroppers.                                         *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Strong,       \* a key exchange group
    Weak,         \* another one, which the attacker can break
    MaxClient,    \* bounds the handshakes of clients
    MaxServer     \* bounds the handshakes of servers

VARIABLES
    client,       \* client[c]: the transcript of a client, so far
    aborted,      \* the clients whose handshake has failed
    server,       \* server[s]: the transcript of a server
    finished,     \* the servers that have their client's Finished
    leaked        \* does the attacker have the servers' long-term keys?

vars == <<client, aborted, server, finished, leaked>>

Group == {Strong, Weak}
Offer == SUBSET Group \ {{}}

\* "valid" is the server's.  "expired" was, and its key is stolen.  "other"
\* is a good certificate for the attacker's own name.  A handshake that is
\* resumed has "none": the ticket tells who the server is.
Certificate == {"valid", "expired", "other", "none"}

Hello ==
    [share : 0..Len(client), groups : Offer, ticket : {0} \cup finished]
Answer ==
    [share : 0..Len(server), group : Group, certificate : Certificate]

IsConnected(c) == Len(client[c]) = 2
IsPending(c) == ~IsConnected(c) /\ c \notin aborted
IsResumed(transcript) == transcript[2].certificate = "none"

TypeOK ==
    /\ \A c \in DOMAIN client :
        /\ client[c][1] \in Hello
        /\ IsConnected(c) => client[c][2] \in Answer
    /\ aborted \subseteq {c \in DOMAIN client : ~IsConnected(c)}
    /\ \A s \in DOMAIN server : server[s] \in Hello \X Answer
    /\ finished \subseteq DOMAIN server
    /\ leaked \in BOOLEAN

Init ==
    /\ client = <<>>
    /\ aborted = {}
    /\ server = <<>>
    /\ finished = {}
    /\ leaked = FALSE

----------------------------------------------------------------------------
(***************************************************************************)
(* What the attacker knows, and what she can make.                         *)
(***************************************************************************)
KnowsSecret(transcript) ==
    \/ transcript[1].share = 0
    \/ transcript[2].share = 0
    \/ transcript[2].group = Weak

\* A ticket stands for a key that was made in an earlier handshake.
RECURSIVE KnowsKey(_)
KnowsTicket(s) == s = 0 \/ leaked \/ KnowsKey(server[s])
KnowsKey(transcript) ==
    /\ KnowsSecret(transcript)
    /\ IsResumed(transcript) => KnowsTicket(transcript[1].ticket)

\* The server signs the whole transcript.
Signed(transcript) == transcript

CanSign(transcript) ==
    \/ transcript[2].certificate \in {"expired", "other"}
    \/ \E s \in DOMAIN server : Signed(server[s]) = Signed(transcript)

\* The last message of either side proves that it has the key.
CanFinish(transcript, side) ==
    KnowsKey(transcript) \/ \E i \in DOMAIN side : side[i] = transcript

\* The binder of a hello proves that its client has the ticket's key.
CanBind(hello) ==
    KnowsTicket(hello.ticket) \/ \E c \in DOMAIN client : client[c][1] = hello

----------------------------------------------------------------------------
(***************************************************************************)
(* Clients.                                                                *)
(***************************************************************************)
\* A ticket comes from an earlier handshake, and is used once.
HasTicket(s) ==
    /\ s \in finished
    /\ \E c \in DOMAIN client : client[c] = server[s]
    /\ \A c \in DOMAIN client : client[c][1].ticket # s

\* With a ticket the client can send early data (0-RTT).
Ask(ticket) ==
    /\ Len(client) < MaxClient
    /\ ticket = 0 \/ HasTicket(ticket)
    /\ client' = Append(client,
         <<[share |-> Len(client) + 1, groups |-> Group, ticket |-> ticket]>>)
    /\ UNCHANGED <<aborted, server, finished, leaked>>

HasName(certificate) == certificate # "other"
IsInDate(certificate) == certificate # "expired"

\* After a leak the attacker can impersonate the server, so the properties
\* are about clients that connected before it.
Connect(c, answer) ==
    LET transcript == Append(client[c], answer)
    IN  /\ ~leaked
        /\ IsPending(c)
        /\ answer.group \in client[c][1].groups
        /\ IF IsResumed(transcript)
             THEN client[c][1].ticket # 0
             ELSE /\ HasName(answer.certificate)
                  /\ IsInDate(answer.certificate)
                  /\ CanSign(transcript)
        /\ CanFinish(transcript, server)
        /\ client' = [client EXCEPT ![c] = transcript]
        /\ UNCHANGED <<aborted, server, finished, leaked>>

\* A timeout, a fatal alert or a crash. TLS does not retransmit.
Abort(c) ==
    /\ IsPending(c)
    /\ aborted' = aborted \cup {c}
    /\ UNCHANGED <<client, server, finished, leaked>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Servers.                                                                *)
(***************************************************************************)
\* A ticket is good for one handshake: early data could be a replay.
IsGood(ticket) ==
    /\ ticket # 0
    /\ \A s \in DOMAIN server :
        server[s][1].ticket = ticket => ~IsResumed(server[s])

\* A ClientHello is plaintext, so the attacker can send any.
Heard == Hello

Best(groups) == IF Strong \in groups THEN Strong ELSE Weak

\* A server that does not know the ticket ignores it, with the early data.
\* It may have forgotten any.
Resumes(hello) == BOOLEAN

Respond(hello, resumes) ==
    /\ Len(server) < MaxServer
    /\ resumes => IsGood(hello.ticket) /\ CanBind(hello)
    /\ server' = Append(server, <<hello,
         [share |-> Len(server) + 1, group |-> Best(hello.groups),
          certificate |-> IF resumes THEN "none" ELSE "valid"]>>)
    /\ UNCHANGED <<client, aborted, finished, leaked>>

\* The server verifies the client's Finished, and issues a ticket.
Finish(s) ==
    /\ s \notin finished
    /\ CanFinish(server[s], client)
    /\ finished' = finished \cup {s}
    /\ UNCHANGED <<client, aborted, server, leaked>>

\* Fault: the servers lose their certificate's key and all tickets.
Leak ==
    /\ ~leaked
    /\ leaked' = TRUE
    /\ UNCHANGED <<client, aborted, server, finished>>

----------------------------------------------------------------------------
Next ==
    \/ \E ticket \in {0} \cup finished : Ask(ticket)
    \/ \E c \in DOMAIN client, answer \in Answer : Connect(c, answer)
    \/ \E c \in DOMAIN client : Abort(c)
    \/ \E hello \in Heard : \E resumes \in Resumes(hello) :
           Respond(hello, resumes)
    \/ \E s \in DOMAIN server : Finish(s)

Spec == Init /\ [][Next]_vars

\* The same, and at some time the keys of the servers are stolen.
LeakingSpec == Init /\ [][Next \/ Leak]_vars

----------------------------------------------------------------------------
(***************************************************************************)
(* Properties.                                                             *)
(***************************************************************************)
Connected == {c \in DOMAIN client : IsConnected(c)}

\* A client that connects does so with a server, not with the attacker.
\* Both have seen the same handshake, and no other client has.
ServerAuthInv ==
    \A c \in Connected :
        /\ \E s \in DOMAIN server : server[s] = client[c]
        /\ \A other \in Connected : client[other] = client[c] => other = c

\* The attacker does not know the key ...
SecrecyInv == ~leaked => \A c \in Connected : ~KnowsKey(client[c])

\* ... and learns it from no leak that comes later.
ForwardSecrecyInv == leaked => \A c \in Connected : ~KnowsKey(client[c])

\* Where both sides know a strong group, they use it.
NoDowngradeInv == \A c \in Connected : client[c][2].group = Strong

\* A client whose early data was ignored does not send it again by itself.
Resends == FALSE

Taken(c) == {s \in DOMAIN server :
                 server[s][1] = client[c][1] /\ IsResumed(server[s])}

\* Early data is taken at most once, even if the hello is replayed.
EarlyAtMostOnceInv ==
    \A c \in DOMAIN client :
        LET again == Resends /\ IsConnected(c) /\ ~IsResumed(client[c])
        IN  Cardinality(Taken(c)) + (IF again THEN 1 ELSE 0) <= 1

\* Early data is taken only from the client that has the ticket.
EarlyAuthInv ==
    \A s \in DOMAIN server :
        IsResumed(server[s]) =>
            \/ KnowsTicket(server[s][1].ticket)
            \/ \E c \in DOMAIN client : client[c][1] = server[s][1]

----------------------------------------------------------------------------
\* A pending handshake times out. Clients are finitely many, so one condition
\* for all of them suffices.
FairSpec == Spec /\ WF_vars(\E c \in DOMAIN client : Abort(c))

\* Every handshake of a client ends, whatever the attacker does.
HandshakeEndsProp ==
    \A c \in 1..MaxClient :
        c \in DOMAIN client ~> c \in Connected \cup aborted

\* The network delivers the messages of a handshake.
DeliveringSpec ==
    /\ Spec
    /\ WF_vars(\E hello \in Heard : Respond(hello, FALSE))
    /\ WF_vars(\E c \in DOMAIN client, answer \in Answer : Connect(c, answer))

\* Without an attacker or a timeout, a client eventually connects.
EstablishedProp == Len(client) = 1 ~> Connected = {1}

\* The attacker can do no more than a bad network.
Ideal == INSTANCE Agreement WITH
    Client    <- 1..MaxClient,
    Server    <- 1..MaxServer,
    asked     <- DOMAIN client,
    answered  <- {pair \in (DOMAIN client) \X (DOMAIN server) :
                      client[pair[1]][1] = server[pair[2]][1]},
    connected <- {<<c, client[c][2].share>> : c \in Connected}

RefinesAgreement == Ideal!Spec

============================================================================
