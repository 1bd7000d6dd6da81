------------------------------- MODULE MCRaft -------------------------------
(***************************************************************************)
(* Bounds for Raft, its mutants and its negative controls.                 *)
(***************************************************************************)
EXTENDS RaftProperties, TLC

CONSTANTS
  s1, s2, s3,   \* servers, so that they can be named here
  Writer,       \* clients that put; each puts its own name
  Reader        \* clients that get

(***************************************************************************)
(* Clients.                                                                *)
(***************************************************************************)
Get(key) == [type |-> "get", key |-> key]
Put(key, value) == [type |-> "put", key |-> key, value |-> value]

WritersAndReaders ==
  [client \in Client |->
    {Put(key, client) : key \in IF client \in Writer THEN Key ELSE {}}
      \cup {Get(key) : key \in IF client \in Reader THEN Key ELSE {}}]

\* A cas that is executed twice is visible: the second execution fails.
Cas(key, from, to) == [type |-> "cas", key |-> key, from |-> from, to |-> to]
CasOperations == [client \in Client |-> {Cas(key, Nil, client) : key \in Key}]

\* A client reserves two request numbers at a time.
SmallBlock == 2

\* The operations of models/raft/workload.ts.
Value == {"1a", "1b", "1c", "1d", "1e", "2a", "2b", "2c", "2d", "2e",
          "3a", "3b", "3c", "3d", "3e"}

AllOperations ==
  [client \in Client |->
    [type : {"get"}, key : Key]
      \cup [type : {"put", "append"}, key : Key, value : Value]
      \cup [type : {"cas"}, key : Key, from : Value \cup {Nil}, to : Value]]

(***************************************************************************)
(* Limits on candidates, links and messages.                               *)
(***************************************************************************)
AllServers == [t \in 1 .. MaxTerm |-> Server]
OnlyS1 == [t \in 1 .. MaxTerm |-> {s1}]
InTurn == [t \in 1 .. MaxTerm |-> IF t % 2 = 1 THEN {s1} ELSE {s3}]
S1AndS2 == [t \in 1 .. MaxTerm |-> {s1, s2}]

\* No leader transfers leadership.
NoTransfer(s, p) == FALSE /\ UNCHANGED vars

\* Every PreVote succeeds, which saves messages and allows more elections. A
\* server that may not campaign only forgets its leader.
TimeoutSkippingPreVote(s) ==
  /\ role[s] \in {"Follower", "PreCandidate", "Candidate"}
  /\ IF MayCampaign(s, currentTerm[s] + 1)
     THEN /\ role' = [role EXCEPT ![s] = "PreCandidate"]
          /\ votes' = [votes EXCEPT ![s] = Server]
     ELSE UNCHANGED <<role, votes>>
  /\ leader' = [leader EXCEPT ![s] = Nil]
  /\ UNCHANGED <<currentTerm, votedFor, logVars, leaderVars, messages,
                 clientVars>>

\* A heartbeat is sent only for a new commit index or read round.
NoRedundantHeartbeat ==
  \A m \in messages' \ messages :
    \/ m.type # "AppendEntriesRequest"
    \/ m.entries # << >>
    \/ \A n \in OfType("AppendEntriesRequest") :
         n.source = m.source /\ n.dest = m.dest /\ n.term = m.term
           => n.leaderCommit < m.leaderCommit \/ n.round < m.round

\* No heartbeat is sent before the first commit.
NoHeartbeatBeforeCommit ==
  \A m \in messages' \ messages :
    m.type = "AppendEntriesRequest" /\ m.entries = << >> => m.leaderCommit > 0

\* One entry at a time, and no heartbeats at all.
SingleEntryAppends ==
  \A m \in messages' \ messages :
    m.type = "AppendEntriesRequest" => Len(m.entries) = 1

\* A server that is elected sends nothing.
NoAppendEntries ==
  \A m \in messages' \ messages : m.type # "AppendEntriesRequest"

\* In odd terms s1 and s3 are connected, in even terms s2 and s3.
Linked(s, p, term) == {s, p} = IF term % 2 = 1 THEN {s1, s3} ELSE {s2, s3}
LinkedToSecond(s, p, term) == {s, p} = {s1, s2}
LinkedToThird(s, p, term) == s3 \in {s, p}
AlongLinks ==
  \A m \in messages' \ messages :
    "dest" \in DOMAIN m => Linked(m.source, m.dest, m.term)

\* A leader steps down for a later term only.
StaysLeader ==
  \A s \in Server :
    role[s] = "Leader" =>
      role'[s] \in {"Leader", "Crashed"} \/ currentTerm'[s] > currentTerm[s]

(***************************************************************************)
(* Figure 8 of the paper. s1 leads the odd terms and s2 the even ones, and *)
(* the third server is the quorum of both.                                 *)
(***************************************************************************)
OddAndEven == [t \in 1 .. MaxTerm |-> IF t % 2 = 1 THEN {s1} ELSE {s2}]

\* Several steps in one: s steps down, times out, and campaigns up to the first
\* unused term. The requests of the terms in between are lost.
CampaignInNextTerm(s) ==
  LET term == Max(Range(currentTerm)) + 1
  IN  /\ MayCampaign(s, term)
      /\ role' = [role EXCEPT ![s] = "Candidate"]
      /\ leader' = [leader EXCEPT ![s] = Nil]
      /\ votes' = [votes EXCEPT ![s] = {s}]
      /\ currentTerm' = [currentTerm EXCEPT ![s] = term]
      /\ votedFor' = [votedFor EXCEPT ![s] = s]
      /\ ResetLeaderState(s)
      /\ Send([type |-> "RequestVoteRequest", source |-> s, term |-> term,
               lastLogIndex |-> LastIndex(s), lastLogTerm |-> LastTerm(s)])
      /\ UNCHANGED <<logVars, clientVars>>

\* An election timeout in which a follower only forgets its leader.
FollowerTimeout(s) ==
  /\ role[s] = "Follower"
  /\ leader[s] # Nil
  /\ leader' = [leader EXCEPT ![s] = Nil]
  /\ UNCHANGED <<currentTerm, votedFor, role, votes, logVars, leaderVars,
                 messages, clientVars>>

\* Figure 8 does not need entries to be applied.
NoApply(s) == FALSE /\ UNCHANGED vars

\* Messages are sent only in the latest term.
SendsInLatestTerm ==
  \A m \in messages' \ messages :
    \A s \in Server : currentTerm'[s] <= m.term

\* The leaders of the first two terms replicate nothing.
NoAppendBeforeTerm3 ==
  \A m \in messages' \ messages :
    m.type = "AppendEntriesRequest" => m.term > 2

\* Clients neither receive responses nor give up.
ClientsKeepWaiting == \A client \in Client : waiting[client] => waiting'[client]

\* The indexes that a quorum has, also those of earlier terms.
ReplicatedOfAnyTerm(s) ==
  {i \in snapshot[s].index + 1 .. LastIndex(s) :
     IsQuorum({s} \cup {p \in Others(s) : matchIndex[s][p] >= i})}

(***************************************************************************)
(* Negative controls: none of these holds, and the traces show why.        *)
(***************************************************************************)
DebugInstalled ==
  \A s \in Server : role[s] = "Follower" /\ snapshot[s].index > 0 =>
    \A m \in OfType("InstallSnapshotResponse") : m.source # s

\* An entry of an earlier term can be on a quorum and yet not be committed.
DebugFigure8 ==
  ~\E s \in Server :
     /\ role[s] = "Leader"
     /\ \E i \in commitIndex[s] + 1 .. LastIndex(s) :
          /\ TermAt(s, i) < currentTerm[s]
          /\ i \in ReplicatedOfAnyTerm(s)

\* A leader can transfer leadership.
DebugTransferred ==
  ~\E s \in Server :
     /\ role[s] = "Leader"
     /\ \E m \in OfType("RequestVoteRequest") :
          m.source = s /\ m.term = currentTerm[s] /\ IsTransfer(m)

DebugReadAnswered ==
  \A m \in OfType("ClientResponse") : ~IsQuery(m.request.operation)

(***************************************************************************)
(* Mutants: each replaces the action or the operator it is named after.    *)
(* Entries of earlier terms are committed by counting: Replicated <-       *)
(* ReplicatedOfAnyTerm.                                                    *)
(***************************************************************************)
CrashForgetting(s, term, vote, entries) ==
  /\ s \in Crashable
  /\ IsUp(s)
  /\ role' = [role EXCEPT ![s] = "Crashed"]
  /\ leader' = [leader EXCEPT ![s] = Nil]
  /\ votes' = [votes EXCEPT ![s] = {}]
  /\ currentTerm' = [currentTerm EXCEPT ![s] = term]
  /\ votedFor' = [votedFor EXCEPT ![s] = vote]
  /\ log' = [log EXCEPT ![s] = entries]
  /\ commitIndex' = [commitIndex EXCEPT ![s] = snapshot[s].index]
  /\ applied' = [applied EXCEPT ![s] = snapshot[s].index]
  /\ machine' = [machine EXCEPT ![s] = snapshot[s].machine]
  /\ ResetLeaderState(s)
  /\ UNCHANGED <<snapshot, messages, clientVars>>

\* The vote does not survive a crash ...
CrashForgettingVote(s) == CrashForgetting(s, currentTerm[s], Nil, log[s])

\* ... nor does the term, nor the log.
CrashForgettingTerm(s) == CrashForgetting(s, 0, Nil, log[s])
CrashForgettingLog(s) ==
  CrashForgetting(s, currentTerm[s], votedFor[s], << >>)

\* A leader transfers leadership without checking the target's log.
AlwaysCaughtUp(s, p) == TRUE

\* A vote is given whatever the candidate's log is.
AlwaysUpToDate(s, index, term) == TRUE

\* A follower deletes all entries after those of a request.
MergedByTruncating(s, m) ==
  EntriesFrom(s, snapshot[s].index + 1,
              Larger(m.prevLogIndex, snapshot[s].index))
    \o SubSeq(m.entries,
         Larger(1, snapshot[s].index + 1 - m.prevLogIndex), Len(m.entries))

\* A leader answers reads without a quorum, although it may be deposed.
AnswerReadWithoutQuorum(s, r) ==
  /\ r \in reads[s]
  /\ applied[s] >= r.index
  /\ Send(Response(r.request, Answer(machine[s].store, r.request.operation)))
  /\ reads' = [reads EXCEPT ![s] = @ \ {r}]
  /\ UNCHANGED <<electionVars, logVars, nextIndex, matchIndex, round,
                 clientVars>>

\* A response from before a read confirms that read.
ConfirmedByAnyResponse(s, m) ==
  {[r EXCEPT !.acks = @ \cup {m.source}] : r \in reads[s]}

\* A new leader accepts reads before it knows the commit index.
ReadRequestTooSoon(s, m) ==
  /\ role[s] = "Leader"
  /\ IsQuery(m.request.operation)
  /\ round[s] < MaxRound
  /\ \A r \in reads[s] : r.request # m.request
  /\ round' = [round EXCEPT ![s] = @ + 1]
  /\ reads' = [reads EXCEPT
       ![s] = @ \cup {[request |-> m.request, index |-> commitIndex[s],
                       round |-> round[s] + 1, acks |-> {s}]}]
  /\ UNCHANGED <<electionVars, logVars, nextIndex, matchIndex, messages,
                 clientVars>>

\* A command is executed as often as it is in the log.
IsAlwaysNew(state, command) == command # NoOp

\* A client that crashes counts from the beginning again.
CrashClientForgetting(c) ==
  /\ c \in Crashable
  /\ number' = [number EXCEPT ![c] = 0]
  /\ waiting' = [waiting EXCEPT ![c] = FALSE]
  /\ UNCHANGED <<electionVars, logVars, leaderVars, messages>>

\* A snapshot includes uncommitted entries.
TakeSnapshotTooSoon(s, index) ==
  /\ IsUp(s)
  /\ index \in snapshot[s].index + 1 .. Smaller(LastIndex(s), MaxSnapshot)
  /\ Compact(s, index)
  /\ commitIndex' = [commitIndex EXCEPT ![s] = Larger(@, index)]
  /\ applied' = [applied EXCEPT ![s] = Larger(@, index)]
  /\ machine' = [machine EXCEPT
       ![s] = IF applied[s] < index THEN snapshot'[s].machine ELSE @]
  /\ UNCHANGED <<electionVars, leaderVars, messages, clientVars>>
=============================================================================
