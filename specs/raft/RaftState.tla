----------------------------- MODULE RaftState ------------------------------
(***************************************************************************)
(* The constants, variables and common operators of Raft.                  *)
(*                                                                         *)
(* Messages are a set that only grows, so any of them may be lost,         *)
(* duplicated or reordered. Time is not modelled: a running timer may fire *)
(* at any moment. Persistent state is written and synced within the step.  *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, KeyValue

CONSTANTS
  Server,
  Workload,     \* for each client, the operations it may request
  Crashable,    \* the servers and clients that may crash
  Torn,         \* the servers whose unsynced writes may survive a crash
  MaxTerm,      \* no server campaigns in a later term
  Contender,    \* for each term, the servers that may campaign
  MaxLog,       \* no request is appended after this index
  MaxSnapshot,  \* no snapshot is taken after this index
  MaxRound,     \* how many reads a leader accepts in one term
  MaxRequest    \* the largest number of a client's request

ASSUME
  /\ DOMAIN Workload = Client /\ DOMAIN Contender = 1 .. MaxTerm
  /\ Torn \subseteq Crashable \cap Server
  /\ Crashable \subseteq Server \cup Client
  /\ {MaxTerm, MaxLog, MaxSnapshot, MaxRound, MaxRequest} \subseteq Nat

VARIABLES
  currentTerm,  \* the latest term each server has seen; durable
  votedFor,     \* its vote in that term, or Nil; durable
  log,          \* its entries after its snapshot; durable
  snapshot,     \* the machine after the entries up to an index; durable
  role,         \* see Role
  leader,       \* the leader that it knows; Nil after an election timeout
  votes,        \* the servers that have granted its vote or its PreVote
  commitIndex,  \* up to where it knows its log to be committed
  applied,      \* up to where its log is applied to its machine
  machine,      \* the state machine
  nextIndex,    \* of a leader: the next index to send to each server
  matchIndex,   \* of a leader: up to where each server is known to agree
  round,        \* of a leader: how many reads it has accepted
  reads,        \* of a leader: the reads that are not answered
  messages,     \* all messages ever sent
  number,       \* the number of each client's last request
  waiting       \* whether the client still waits for its answer

electionVars == <<currentTerm, votedFor, role, leader, votes>>
logVars == <<log, snapshot, commitIndex, applied, machine>>
leaderVars == <<nextIndex, matchIndex, round, reads>>
clientVars == <<number, waiting>>
vars == <<electionVars, logVars, leaderVars, messages, clientVars>>

MayCampaign(s, term) == term <= MaxTerm /\ s \in Contender[term]

Role == {"Crashed", "Follower", "PreCandidate", "Candidate", "Leader"}

Larger(m, n) == IF m > n THEN m ELSE n
Smaller(m, n) == IF m < n THEN m ELSE n
Max(S) == CHOOSE m \in S : \A n \in S : n <= m
Range(f) == {f[x] : x \in DOMAIN f}

IsUp(s) == role[s] # "Crashed"
IsQuorum(Q) == 2 * Cardinality(Q) > Cardinality(Server)

\* Indexes are those of the whole log, also where a snapshot has replaced its
\* beginning.
LastIndex(s) == snapshot[s].index + Len(log[s])
EntryAt(s, i) == log[s][i - snapshot[s].index]
TermAt(s, i) ==
  IF i = snapshot[s].index THEN snapshot[s].term ELSE EntryAt(s, i).term
LastTerm(s) == TermAt(s, LastIndex(s))
EntriesFrom(s, i, j) ==
  SubSeq(log[s], i - snapshot[s].index, j - snapshot[s].index)

\* The log ends with `index` and `term`, or later (paper, section 5.4.1).
IsUpToDate(s, index, term) ==
  IF term = LastTerm(s) THEN index >= LastIndex(s) ELSE term > LastTerm(s)

(***************************************************************************)
(* Messages. A request for votes has no `dest`: it goes to all others.     *)
(***************************************************************************)
OfType(type) == {m \in messages : m.type = type}
Send(m) == messages' = messages \cup {m}

Others(s) == Server \ {s}

(***************************************************************************)
(* Types.                                                                  *)
(***************************************************************************)
IsRequest(r) ==
  /\ r.client \in Client
  /\ r.number \in 1 .. MaxRequest
  /\ r.operation \in Workload[r.client]

IsEntry(e) ==
  /\ e.term \in 1 .. MaxTerm
  /\ e.command # NoOp => IsRequest(e.command) /\ ~IsQuery(e.command.operation)

MessageType ==
  {"PreVoteRequest", "PreVoteResponse", "RequestVoteRequest",
   "RequestVoteResponse", "TimeoutNowRequest", "AppendEntriesRequest",
   "AppendEntriesResponse", "InstallSnapshotRequest",
   "InstallSnapshotResponse", "ClientRequest", "ClientResponse"}

TypeOK ==
  /\ currentTerm \in [Server -> 0 .. MaxTerm]
  /\ votedFor \in [Server -> Server \cup {Nil}]
  /\ role \in [Server -> Role]
  /\ leader \in [Server -> Server \cup {Nil}]
  /\ votes \in [Server -> SUBSET Server]
  /\ \A s \in Server :
       /\ \A i \in DOMAIN log[s] : IsEntry(log[s][i])
       /\ snapshot[s].index \in 0 .. MaxSnapshot
       /\ snapshot[s].term \in 0 .. MaxTerm
       /\ snapshot[s].index <= applied[s]
       /\ applied[s] <= commitIndex[s]
       /\ commitIndex[s] <= LastIndex(s)
       /\ nextIndex[s] \in [Server -> Nat]
       /\ matchIndex[s] \in [Server -> Nat]
       /\ round[s] \in 0 .. MaxRound
       /\ \A r \in reads[s] :
            /\ IsRequest(r.request)
            /\ r.index <= commitIndex[s]
            /\ r.round \in 1 .. round[s]
            /\ r.acks \in SUBSET Server
  /\ \A m \in messages : m.type \in MessageType
  /\ number \in [Client -> 0 .. MaxRequest]
  /\ waiting \in [Client -> BOOLEAN]

NoSnapshot == [index |-> 0, term |-> 0, machine |-> FirstMachine]

Init ==
  /\ currentTerm = [s \in Server |-> 0]
  /\ votedFor = [s \in Server |-> Nil]
  /\ log = [s \in Server |-> << >>]
  /\ snapshot = [s \in Server |-> NoSnapshot]
  /\ role = [s \in Server |-> "Follower"]
  /\ leader = [s \in Server |-> Nil]
  /\ votes = [s \in Server |-> {}]
  /\ commitIndex = [s \in Server |-> 0]
  /\ applied = [s \in Server |-> 0]
  /\ machine = [s \in Server |-> FirstMachine]
  /\ nextIndex = [s \in Server |-> [p \in Server |-> 1]]
  /\ matchIndex = [s \in Server |-> [p \in Server |-> 0]]
  /\ round = [s \in Server |-> 0]
  /\ reads = [s \in Server |-> {}]
  /\ messages = {}
  /\ number = [c \in Client |-> 0]
  /\ waiting = [c \in Client |-> FALSE]

(***************************************************************************)
(* Steps that several actions have in common.                              *)
(***************************************************************************)
\* Resets the variables that only a leader uses.
ResetLeaderState(s) ==
  /\ nextIndex' = [nextIndex EXCEPT ![s] = [p \in Server |-> 1]]
  /\ matchIndex' = [matchIndex EXCEPT ![s] = [p \in Server |-> 0]]
  /\ round' = [round EXCEPT ![s] = 0]
  /\ reads' = [reads EXCEPT ![s] = {}]

\* s is a follower in `term`, has voted for `vote` there and follows `known`.
Follow(s, term, vote, known) ==
  /\ currentTerm' = [currentTerm EXCEPT ![s] = term]
  /\ votedFor' = [votedFor EXCEPT ![s] = vote]
  /\ role' = [role EXCEPT ![s] = "Follower"]
  /\ leader' = [leader EXCEPT ![s] = known]
  /\ votes' = [votes EXCEPT ![s] = {}]
  /\ ResetLeaderState(s)

\* The vote that s keeps when it sees `term`.
VoteIn(s, term) == IF term > currentTerm[s] THEN Nil ELSE votedFor[s]
=============================================================================
Properties: RaftProperties.tla.
