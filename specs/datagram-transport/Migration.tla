------------------------------ MODULE Migration ------------------------------
(***************************************************************************)
(* Connection migration with path validation and the amplification limit   *)
(* (RFC 9000, sections 8 and 9).  The client may forge its source address. *)
(* It cannot answer a challenge that goes to an address where it is not:   *)
(* tokens are numbers here, and are assumed to be unguessable.             *)
(*                                                                         *)
(* Of a packet, only the address and the size matter.  Packets stay in     *)
(* their sets, so they can be lost, duplicated and reordered.              *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Address,        \* where the client may be; it begins at 1
    Victim,         \* addresses that it may forge
    Size,           \* the sizes of its packets, in bytes
    Forgets,        \* whether the server forgets ranges of packet numbers
    MaxNumber, MaxMove, MaxConnection, None

Factor == 3
ChallengeBytes == 29    \* a response has the same size

VARIABLES
    address,        \* where the client is
    client,         \* its connection ID, and its next packet number
    validated,      \* the last address that the server has validated
    server,         \* its connection ID and volatile state; see NewServer
    packets,        \* all packets of the client; token is 0 or an echo
    challenges,     \* all challenges of the server
    served          \* the addresses to which it has sent anything else

vars == <<address, client, validated, server, packets, challenges, served>>

NewServer(c) ==
    [connection |-> c,
     seen |-> {},           \* packet numbers that count as duplicates
     candidate |-> None,    \* the address being validated, with its budget
     tokens |-> 0]          \* the number of challenges sent

TypeOK ==
    /\ address \in Address /\ validated \in Address \cup Victim
    /\ server.candidate # None => server.candidate.budget >= 0

Init ==
    /\ address = 1 /\ client = [connection |-> 1, next |-> 1]
    /\ validated = 1 /\ server = NewServer(1)
    /\ packets = {} /\ challenges = {} /\ served = {1}

(***************************************************************************)
(* The client                                                              *)
(***************************************************************************)
Emit(path, size, token) ==
    /\ packets' = packets \cup
           {[connection |-> client.connection, number |-> client.next,
             path |-> path, size |-> size, token |-> token]}
    /\ client' = [client EXCEPT !.next = @ + 1]
    /\ UNCHANGED <<address, validated, server, challenges, served>>

Send(path, size) == client.next <= MaxNumber /\ Emit(path, size, 0)

Migrate(a) ==
    /\ a # address /\ client.next <= MaxMove
    /\ address' = a
    /\ UNCHANGED <<client, validated, server, packets, challenges, served>>

Echoes(p, c) == p.connection = c.connection /\ p.token = c.token

Respond(c) ==
    /\ client.next <= MaxNumber + 1
    /\ c.path = address /\ c.connection = client.connection
    /\ \A p \in packets : ~Echoes(p, c)
    /\ Emit(address, ChallengeBytes, c.token)

\* After a crash of either node.
ReconnectClient(c) ==
    /\ c > client.connection
    /\ client' = [connection |-> c, next |-> 1]
    /\ UNCHANGED <<address, validated, server, packets, challenges, served>>

(***************************************************************************)
(* The server                                                              *)
(***************************************************************************)
Validates(p) ==
    server.candidate # None /\ p.token >= server.candidate.firstToken

Earned(p) == Factor * p.size

\* The budget of a new address has only what came from that address.
NewCandidate(p) ==
    [path |-> p.path, firstToken |-> server.tokens + 1, budget |-> Earned(p)]

IsCandidate(path) == server.candidate # None /\ server.candidate.path = path

\* Only the highest number so far starts or ends a migration.
CandidateAfter(p) ==
    IF Validates(p) THEN None
    ELSE IF IsCandidate(p.path)
         THEN [server.candidate EXCEPT !.budget = @ + Earned(p)]
    ELSE IF \E number \in server.seen : number > p.number THEN server.candidate
    ELSE IF p.path = validated THEN None
    ELSE NewCandidate(p)

ValidatedAfter(p) == IF Validates(p) THEN server.candidate.path ELSE validated

\* The server may forget which numbers up to `floor` have arrived.
Observe(p, floor) ==
    /\ p.connection = server.connection /\ p.number \notin server.seen
    /\ validated' = ValidatedAfter(p)
    /\ server' = [server EXCEPT !.seen = @ \cup {p.number} \cup 1..floor,
                                !.candidate = CandidateAfter(p)]
    /\ UNCHANGED <<address, client, packets, challenges, served>>

\* For each packet from the candidate, and on a timer.
Challenge ==
    /\ server.candidate # None /\ server.candidate.budget >= ChallengeBytes
    /\ challenges' = challenges \cup
           {[connection |-> server.connection, token |-> server.tokens + 1,
             path |-> server.candidate.path]}
    /\ server' = [server EXCEPT !.tokens = @ + 1,
                                !.candidate.budget = @ - ChallengeBytes]
    /\ UNCHANGED <<address, client, validated, packets, served>>

Serve ==
    /\ served' = served \cup {validated}
    /\ UNCHANGED <<address, client, validated, server, packets, challenges>>

ReconnectServer(c) ==
    /\ c > server.connection
    /\ server' = NewServer(c)
    /\ UNCHANGED <<address, client, validated, packets, challenges, served>>

Next ==
    \/ \E path \in {address} \cup Victim, size \in Size : Send(path, size)
    \/ \E a \in Address : Migrate(a)
    \/ \E c \in challenges : Respond(c)
    \/ \E p \in packets :
           \E floor \in IF Forgets THEN server.seen \cup {0, p.number}
                        ELSE {0} : Observe(p, floor)
    \/ Challenge \/ Serve
    \/ \E c \in 2..MaxConnection : ReconnectClient(c) \/ ReconnectServer(c)

Spec == Init /\ [][Next]_vars

(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
\* The server serves only addresses from which a challenge was echoed.
MigrationOnlyValidatedInv ==
    \A a \in served \ {1} :
        \E c \in challenges : c.path = a /\ \E p \in packets : Echoes(p, c)

RECURSIVE BytesOf(_)
BytesOf(S) ==
    IF S = {} THEN 0
    ELSE LET p == CHOOSE q \in S : TRUE IN p.size + BytesOf(S \ {p})

\* An address gets challenges of at most three times the bytes sent from it.
AntiAmplificationInv ==
    \A a \in {c.path : c \in challenges} :
        ChallengeBytes * Cardinality({c \in challenges : c.path = a})
            <= Factor * BytesOf({p \in packets : p.path = a})

=============================================================================
