----------------------------- MODULE RaftClients ----------------------------
(***************************************************************************)
(* Client interaction: paper, section 8; thesis, sections 6.3 and 6.4.     *)
(* Sessions never expire here. The module Sessions has their expiry.       *)
(***************************************************************************)
EXTENDS RaftState, RequestNumbers

(***************************************************************************)
(* Clients. Each has one open request, which any server may receive. A     *)
(* retry is the same message.                                              *)
(***************************************************************************)
Invoke(c, operation) ==
  /\ ~waiting[c]
  /\ number[c] < MaxRequest
  /\ number' = [number EXCEPT ![c] = @ + 1]
  /\ waiting' = [waiting EXCEPT ![c] = TRUE]
  /\ Send([type |-> "ClientRequest",
           request |-> [client |-> c, number |-> number[c] + 1,
                        operation |-> operation]])
  /\ UNCHANGED <<electionVars, logVars, leaderVars>>

ReceiveResponse(c, m) ==
  /\ waiting[c]
  /\ m.request.client = c
  /\ m.request.number = number[c]
  /\ waiting' = [waiting EXCEPT ![c] = FALSE]
  /\ UNCHANGED <<electionVars, logVars, leaderVars, messages, number>>

\* The client gives up: its request may or may not be executed.
Abandon(c) ==
  /\ waiting[c]
  /\ waiting' = [waiting EXCEPT ![c] = FALSE]
  /\ UNCHANGED <<electionVars, logVars, leaderVars, messages, number>>

\* The client crashes, and continues after all numbers that it has reserved. So
\* its session never mistakes a new request for an old one.
CrashClient(c) ==
  /\ c \in Crashable
  /\ \E last \in AfterCrash(number[c]) :
       /\ last <= MaxRequest
       /\ number' = [number EXCEPT ![c] = last]
  /\ waiting' = [waiting EXCEPT ![c] = FALSE]
  /\ UNCHANGED <<electionVars, logVars, leaderVars, messages>>

Response(request, answer) ==
  [type |-> "ClientResponse", request |-> request, answer |-> answer]

(***************************************************************************)
(* Commands. The log may hold one twice; the session ensures that it is    *)
(* executed once.                                                          *)
(***************************************************************************)
ClientRequest(s, m) ==
  /\ role[s] = "Leader"
  /\ ~IsQuery(m.request.operation)
  /\ IsNew(machine[s], m.request)
  /\ LastIndex(s) < MaxLog
  /\ log' = [log EXCEPT
       ![s] = Append(@, [term |-> currentTerm[s], command |-> m.request])]
  /\ UNCHANGED <<electionVars, snapshot, commitIndex, applied, machine,
                 leaderVars, messages, clientVars>>

\* The request was already executed, and the session has its response.
RepeatAnswer(s, m) ==
  /\ role[s] = "Leader"
  /\ ~IsQuery(m.request.operation)
  /\ machine[s].sessions[m.request.client].number = m.request.number
  /\ Send(Response(m.request, machine[s].sessions[m.request.client].answer))
  /\ UNCHANGED <<electionVars, logVars, leaderVars, clientVars>>

\* Applies the next committed entry. The leader answers the client, if this
\* is still the client's last command.
Apply(s) ==
  /\ IsUp(s)
  /\ applied[s] < commitIndex[s]
  /\ LET command == EntryAt(s, applied[s] + 1).command
         after == Applied(machine[s], command)
     IN  /\ machine' = [machine EXCEPT ![s] = after]
         /\ IF /\ role[s] = "Leader"
               /\ command # NoOp
               /\ after.sessions[command.client].number = command.number
            THEN Send(Response(command,
                               after.sessions[command.client].answer))
            ELSE UNCHANGED messages
  /\ applied' = [applied EXCEPT ![s] = @ + 1]
  /\ UNCHANGED <<electionVars, log, snapshot, commitIndex, leaderVars,
                 clientVars>>

(***************************************************************************)
(* Reads: ReadIndex (thesis, section 6.4). The leader records its commit   *)
(* index, has a quorum confirm its leadership, and answers once that index *)
(* is applied. It knows the commit index only after an entry of its own    *)
(* term has committed.                                                     *)
(***************************************************************************)
ReadRequest(s, m) ==
  /\ role[s] = "Leader"
  /\ IsQuery(m.request.operation)
  /\ TermAt(s, commitIndex[s]) = currentTerm[s]
  /\ round[s] < MaxRound
  /\ \A r \in reads[s] : r.request # m.request
  /\ round' = [round EXCEPT ![s] = @ + 1]
  /\ reads' = [reads EXCEPT
       ![s] = @ \cup {[request |-> m.request, index |-> commitIndex[s],
                       round |-> round[s] + 1, acks |-> {s}]}]
  /\ UNCHANGED <<electionVars, logVars, nextIndex, matchIndex, messages,
                 clientVars>>

AnswerRead(s, r) ==
  /\ r \in reads[s]
  /\ IsQuorum(r.acks)
  /\ applied[s] >= r.index
  /\ Send(Response(r.request, Answer(machine[s].store, r.request.operation)))
  /\ reads' = [reads EXCEPT ![s] = @ \ {r}]
  /\ UNCHANGED <<electionVars, logVars, nextIndex, matchIndex, round,
                 clientVars>>
=============================================================================
