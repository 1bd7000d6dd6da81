--------------------------- MODULE HttpConnection --------------------------
(***************************************************************************)
(* Requests on persistent connections that fail, and which of them a       *)
(* client may retry.  RFC 9110, 9.2 and 13; RFC 9112, 9.3; RFC 9113, 6.8.  *)
(*                                                                         *)
(* A client has one connection at a time.  Responses arrive in the order   *)
(* of the requests and do not name them, as in HTTP/1.1 pipelining.  The   *)
(* server can announce the last request that it accepted, as with GOAWAY   *)
(* in HTTP/2.  Message framing is in RequestFraming.tla.                   *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Client, Path,
    HasLifecycle, \* see HttpResources
    WorkMax,      \* the limit of running handlers
    Wish,         \* a bound: the requests that callers may make
    RequestMax    \* a bound: the number of requests

VARIABLES
    requests, log,  \* see HttpResources
    client,     \* client[c]: the open request of c, and its connection
    server,     \* server[c]: the other end, with the queued responses
    toServer,   \* toServer[c]: requests in flight, also on old connections
    toClient,   \* toClient[c]: messages in flight on the connection of c
    work        \* running handlers; place 0: the response is not wanted

vars == <<requests, log, client, server, toServer, toClient, work>>

Resources == INSTANCE HttpResources

Answers == {"done", "refused", "error"}

NoClient == [request |-> 0, isRepeated |-> FALSE,
             line |-> "closed", sent |-> 0, received |-> 0]
NoServer == [line |-> "closed", answered |-> 0, queue |-> <<>>]

Init ==
    /\ requests = <<>> /\ log = <<>> /\ work = <<>>
    /\ client = [c \in Client |-> NoClient]
    /\ server = [c \in Client |-> NoServer]
    /\ toServer = [c \in Client |-> <<>>]
    /\ toClient = [c \in Client |-> <<>>]

----------------------------------------------------------------------------
(***************************************************************************)
(* The client.                                                             *)
(***************************************************************************)
\* `place' is the position on the connection.  Reads travel as request 0.
Send(c, n, isRepeated, isOpen) ==
    LET place == IF isOpen THEN client[c].sent + 1 ELSE 1
        number == IF requests'[n].method = "GET" THEN 0 ELSE n
    IN  /\ client' = [client EXCEPT ![c] =
                [request |-> n, isRepeated |-> isRepeated, line |-> "open",
                 sent |-> place, received |-> IF isOpen THEN @.received ELSE 0]]
        /\ toServer' = [toServer EXCEPT ![c] =
                Append(@, [request |-> number, place |-> place])]
        /\ toClient' = [toClient EXCEPT ![c] = IF isOpen THEN @ ELSE <<>>]

\* A caller makes a request.  It may be pipelined behind abandoned ones.
Ask(wish) ==
    LET c == wish.client
    IN  /\ client[c].request = 0
        /\ Len(requests) < RequestMax
        /\ requests' = Append(requests, wish)
        /\ Send(c, Len(requests'), FALSE, client[c].line = "open")
        /\ UNCHANGED <<log, server, work>>

Complete(c, answer) == requests' = IF client[c].request = 0 THEN requests ELSE
    [requests EXCEPT ![client[c].request].answer = answer]

\* A client may retry a read, a write that names one ETag, and any request
\* that the server certainly has not accepted.
MayRetry(n, mayBeAccepted) ==
    mayBeAccepted => requests[n].method # "POST" /\ requests[n].match >= 0

\* The client abandons its connection.  The open request is retried once on a
\* new one, or else its outcome is unknown.
Leave(c, mayBeAccepted) ==
    /\ IF /\ client[c].request # 0 /\ ~client[c].isRepeated
          /\ MayRetry(client[c].request, mayBeAccepted)
       THEN UNCHANGED requests /\ Send(c, client[c].request, TRUE, FALSE)
       ELSE /\ Complete(c, "unknown")
            /\ client' = [client EXCEPT ![c] = NoClient]
            /\ toClient' = [toClient EXCEPT ![c] = <<>>]
            /\ UNCHANGED toServer
    /\ UNCHANGED <<log, server, work>>

\* The request times out.
LosePatience(c) == client[c].request # 0 /\ Leave(c, TRUE)

LearnReset(c) ==
    /\ toClient[c] # <<>> /\ Head(toClient[c]).type = "reset"
    /\ Leave(c, TRUE)

LearnGoAway(c) ==
    /\ toClient[c] # <<>> /\ Head(toClient[c]).type = "goaway"
    /\ IF client[c].sent > Head(toClient[c]).last THEN Leave(c, FALSE) ELSE
        /\ client' = [client EXCEPT ![c].line = "leaving"]
        /\ toClient' = [toClient EXCEPT ![c] = Tail(@)]
        /\ UNCHANGED <<requests, log, server, toServer, work>>

\* A 5xx response does not say whether the request took effect.  Nor does the
\* refusal of a retried write: its first copy may have changed the ETag.
Meaning(type, isRetriedWrite) ==
    IF type = "done" \/ (type = "refused" /\ ~isRetriedWrite)
    THEN type ELSE "unknown"

IsRetriedWrite(c) ==
    client[c].isRepeated /\ requests[client[c].request].method # "GET"

Receive(c) ==
    /\ toClient[c] # <<>>
    /\ LET type == Head(toClient[c]).type
           received == client[c].received + 1
       IN  /\ type \in Answers
           /\ IF received = client[c].sent
              THEN /\ Complete(c, Meaning(type, IsRetriedWrite(c)))
                   /\ client' = [client EXCEPT ![c].received = received,
                        ![c].request = 0, ![c].isRepeated = FALSE]
              ELSE /\ client' = [client EXCEPT ![c].received = received]
                   /\ UNCHANGED requests
    /\ toClient' = [toClient EXCEPT ![c] = Tail(@)]
    /\ UNCHANGED <<log, server, toServer, work>>

\* The caller stops waiting.  The connection stays open for the next request.
GiveUp(c) ==
    /\ client[c].request # 0
    /\ Complete(c, "unknown")
    /\ client' = [client EXCEPT ![c].request = 0, ![c].isRepeated = FALSE]
    /\ UNCHANGED <<log, server, toServer, toClient, work>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The server.                                                             *)
(***************************************************************************)
\* Messages on a connection that the client has abandoned are lost.
Reply(c, messages) ==
    LET isCurrent == /\ client[c].line # "closed"
                   /\ \A i \in DOMAIN toServer'[c] : toServer'[c][i].place # 1
    IN  toClient' = [toClient EXCEPT ![c] =
            IF isCurrent THEN @ \o messages ELSE @]

\* The server's end and its handlers when the next request of c arrives.  The
\* first request on a connection opens it, and closes the previous one.
EndOf(c) == IF Head(toServer[c]).place = 1
            THEN [NoServer EXCEPT !.line = "open"] ELSE server[c]
WorkOf(c) == [i \in DOMAIN work |->
    IF Head(toServer[c]).place = 1 /\ work[i].client = c
    THEN [work[i] EXCEPT !.place = 0] ELSE work[i]]
SlotsUsed == Len(work)
MayAccept(c) == /\ EndOf(c).line = "open"
              /\ SlotsUsed < WorkMax /\ Len(EndOf(c).queue) < WorkMax

\* The server accepts a request, and starts its handler.
Take(c) ==
    /\ toServer[c] # <<>> /\ MayAccept(c)
    /\ toServer' = [toServer EXCEPT ![c] = Tail(@)]
    /\ server' = [server EXCEPT ![c] =
            [EndOf(c) EXCEPT !.queue = Append(@, "none")]]
    /\ work' = Append(WorkOf(c), [client |-> c,
            request |-> Head(toServer[c]).request,
            place |-> Head(toServer[c]).place])
    /\ UNCHANGED <<requests, log, client, toClient>>

\* The accepted requests still get their responses.
SendGoAway(c, end) ==
    /\ server' = [server EXCEPT ![c] = [end EXCEPT !.line = "leaving"]]
    /\ Reply(c, <<[type |-> "goaway", last |-> end.answered + Len(end.queue)]>>)

\* The server rejects a request, with GOAWAY or a reset.
TurnAway(c) ==
    /\ toServer[c] # <<>> /\ ~MayAccept(c)
    /\ toServer' = [toServer EXCEPT ![c] = Tail(@)]
    /\ work' = WorkOf(c)
    /\ IF EndOf(c).line # "closed" THEN SendGoAway(c, EndOf(c)) ELSE
        UNCHANGED server /\ Reply(c, <<[type |-> "reset", last |-> 0]>>)
    /\ UNCHANGED <<requests, log, client>>

\* A response is queued.  All responses before the first pending one are sent.
Answer(i, answer) ==
    LET c == work[i].client
        queue == [server[c].queue EXCEPT
                    ![work[i].place - server[c].answered] = answer]
        ready == CHOOSE n \in 0..Len(queue) :
            /\ \A k \in 1..n : queue[k] # "none"
            /\ n < Len(queue) => queue[n + 1] = "none"
    IN  /\ UNCHANGED <<requests, client, toServer>>
        /\ IF work[i].place = 0 THEN UNCHANGED <<server, toClient>> ELSE
            /\ server' = [server EXCEPT ![c].answered = @ + ready,
                    ![c].queue = SubSeq(queue, ready + 1, Len(queue))]
            /\ Reply(c, [k \in 1..ready |-> [type |-> queue[k], last |-> 0]])

\* Whether a request succeeds.  Reads are anonymous here, so any may be refused.
ReadOutcomes == BOOLEAN
Outcomes(n) == IF n = 0 THEN ReadOutcomes ELSE Resources!Outcomes(n)

\* A handler finishes: it evaluates the precondition and writes atomically.
Handle(i) ==
    LET n == work[i].request
    IN  \E succeeds \in Outcomes(n) :
        /\ log' = IF n # 0 /\ succeeds THEN Append(log, n) ELSE log
        /\ work' = SubSeq(work, 1, i - 1) \o SubSeq(work, i + 1, Len(work))
        /\ Answer(i, IF succeeds THEN "done" ELSE "refused")

\* A handler exceeds its time limit.  The client gets a 500, but it runs on.
Fail(i) ==
    /\ work[i].place # 0
    /\ work' = [work EXCEPT ![i].place = 0]
    /\ Answer(i, "error")
    /\ UNCHANGED log

\* The keep-alive timeout closes an idle connection, as in HTTP/1.1.  A request
\* may be in flight on it.
HangUp(c) ==
    /\ server[c].line # "closed" /\ server[c].queue = <<>>
    /\ server' = [server EXCEPT ![c] = NoServer]
    /\ UNCHANGED <<requests, log, client, toServer, work>>
    /\ Reply(c, <<[type |-> "reset", last |-> 0]>>)

\* A graceful shutdown of one connection.
GoAway(c) ==
    /\ server[c].line = "open"
    /\ UNCHANGED <<requests, log, client, toServer, work>>
    /\ SendGoAway(c, server[c])

----------------------------------------------------------------------------
(***************************************************************************)
(* Faults.  A crash may lose the last messages that the node has sent.  A  *)
(* server that is down crashes again whenever something is sent to it.     *)
(***************************************************************************)
CrashServer ==
    /\ server' = [c \in Client |-> NoServer]
    /\ toServer' = [c \in Client |-> <<>>]
    /\ work' = <<>>
    /\ \E c \in Client : \E n \in 0..Len(toClient[c]) :
        toClient' = [toClient EXCEPT ![c] = SubSeq(@, 1, n)]
    /\ UNCHANGED <<requests, log, client>>

CrashClient(c) ==
    /\ Complete(c, "unknown")
    /\ client' = [client EXCEPT ![c] = NoClient]
    /\ toClient' = [toClient EXCEPT ![c] = <<>>]
    /\ \E n \in 0..Len(toServer[c]) :
        toServer' = [toServer EXCEPT ![c] = SubSeq(@, 1, n)]
    /\ UNCHANGED <<log, server, work>>

----------------------------------------------------------------------------
AskAny == \E wish \in Wish : Ask(wish)

Next ==
    \/ AskAny
    \/ \E c \in Client :
        \/ LosePatience(c) \/ LearnReset(c) \/ LearnGoAway(c)
        \/ Receive(c) \/ GiveUp(c)
        \/ Take(c) \/ TurnAway(c) \/ HangUp(c) \/ GoAway(c) \/ CrashClient(c)
    \/ \E i \in DOMAIN work : Handle(i) \/ Fail(i)
    \/ CrashServer

Spec == Init /\ [][Next]_vars

============================================================================
