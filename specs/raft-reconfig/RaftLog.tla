------------------------------ MODULE RaftLog -------------------------------
(***************************************************************************)
(* Elections and log replication, as in specs/raft/RaftCore.tla, but each  *)
(* server takes its quorums from its own latest configuration.             *)
(*                                                                         *)
(* There are no messages. The ledger of a term holds the log and the       *)
(* commit index of that term's leader. Servers copy from ledgers, also     *)
(* from those of past leaders, which covers late, lost and duplicated      *)
(* messages. A vote or an acknowledgement counts when it is sent.          *)
(*                                                                         *)
(* Not modelled: snapshots (a log here includes what a snapshot has        *)
(* replaced), PreVote, time, and what followers know to be committed.      *)
(***************************************************************************)
EXTENDS Configurations, TLC

CONSTANTS
  MaxTerm,        \* no later term begins
  MaxLog          \* no request is appended after this index

VARIABLES
  currentTerm,    \* the latest term each server has seen
  votedFor,       \* its vote in that term, or Nil
  role,           \* "Follower", "Candidate" or "Leader"
  votes,          \* of a candidate: the servers that have voted for it
  log,            \* its log
  configuration,  \* the configuration that it uses
  matchIndex,     \* of a leader: how much each server has acknowledged
  ledger          \* the log and the commit index of each term's leader

electionVars == <<currentTerm, votedFor, role, votes>>
vars == <<electionVars, log, configuration, matchIndex, ledger>>

Role == {"Follower", "Candidate", "Leader"}
Zeros == [s \in Server |-> 0]
LastTerm(entries) == IF entries = << >> THEN 0 ELSE entries[Len(entries)].term
LatestTerm == Max({currentTerm[s] : s \in Server})

\* Of a leader. It is 0 until an entry of its own term is committed.
CommitIndex(s) == ledger[currentTerm[s]].commit

TypeOK ==
  /\ currentTerm \in [Server -> 0 .. MaxTerm]
  /\ votedFor \in [Server -> Server \cup {Nil}]
  /\ role \in [Server -> Role]
  /\ votes \in [Server -> SUBSET Server]
  /\ \A s \in Server :
       /\ IsConfiguration(configuration[s])
       /\ LastTerm(log[s]) <= currentTerm[s]
       /\ \A p \in Server : matchIndex[s][p] \in 0 .. Len(log[s])
  /\ \A t \in DOMAIN ledger : ledger[t].commit \in 0 .. Len(ledger[t].log)

Init ==
  /\ currentTerm = Zeros
  /\ votedFor = [s \in Server |-> Nil]
  /\ role = [s \in Server |-> "Follower"]
  /\ votes = [s \in Server |-> {}]
  /\ log = [s \in Server |-> << >>]
  /\ configuration = [s \in Server |-> Bootstrap]
  /\ matchIndex = [s \in Server |-> Zeros]
  /\ ledger = << >>

(***************************************************************************)
(* Elections.                                                              *)
(***************************************************************************)
\* A server whose removal may be uncommitted still campaigns: it may have the
\* only log that can win. Its own vote does not count (section 4.2.2).
MayCampaign(s) == s \in Voters(configuration[s]) \cup Voters(Previous(log[s]))

Campaign(s) ==
  /\ role[s] # "Leader"
  /\ currentTerm[s] < MaxTerm
  /\ MayCampaign(s)
  /\ currentTerm' = [currentTerm EXCEPT ![s] = @ + 1]
  /\ votedFor' = [votedFor EXCEPT ![s] = s]
  /\ role' = [role EXCEPT ![s] = "Candidate"]
  /\ votes' = [votes EXCEPT ![s] = {s}]
  /\ UNCHANGED <<log, configuration, matchIndex, ledger>>

IsUpToDate(c, s) ==
  IF LastTerm(log[c]) = LastTerm(log[s]) THEN Len(log[c]) >= Len(log[s])
  ELSE LastTerm(log[c]) > LastTerm(log[s])

\* s votes for c in term t, whatever its own configuration says: it may have
\* been promoted without knowing. A late vote counts for nothing.
Vote(s, c, t) ==
  LET counts == currentTerm[c] = t /\ role[c] = "Candidate"
  IN  /\ s # c
      /\ t \in currentTerm[s] .. currentTerm[c]
      /\ t = currentTerm[s] => votedFor[s] \in {Nil, c}
      /\ counts => IsUpToDate(c, s)
      /\ currentTerm' = [currentTerm EXCEPT ![s] = t]
      /\ votedFor' = [votedFor EXCEPT ![s] = c]
      /\ role' = [role EXCEPT ![s] = "Follower"]
      /\ votes' = [votes EXCEPT
           ![s] = {}, ![c] = IF counts THEN @ \cup {s} ELSE @]
      /\ matchIndex' = [matchIndex EXCEPT ![s] = Zeros]
      /\ UNCHANGED <<log, configuration, ledger>>

\* The leader s appends an entry in term t. A configuration takes effect at
\* once.
AppendEntry(s, t, new) ==
  LET mine == Append(log[s], [term |-> t, configuration |-> new])
      commit == IF t \in DOMAIN ledger THEN ledger[t].commit ELSE 0
  IN  /\ log' = [log EXCEPT ![s] = mine]
      /\ configuration' =
           [configuration EXCEPT ![s] = IF new = Nil THEN @ ELSE new]
      /\ ledger' = (t :> [log |-> mine, commit |-> commit]) @@ ledger

\* The leader begins its term with an empty entry.
BecomeLeader(s) ==
  /\ role[s] = "Candidate"
  /\ IsQuorum(configuration[s], votes[s])
  /\ role' = [role EXCEPT ![s] = "Leader"]
  /\ votes' = [votes EXCEPT ![s] = {}]
  /\ AppendEntry(s, currentTerm[s], Nil)
  /\ UNCHANGED <<currentTerm, votedFor, matchIndex>>

Follow(s, t) ==
  /\ currentTerm' = [currentTerm EXCEPT ![s] = t]
  /\ votedFor' = [votedFor EXCEPT ![s] = IF t > currentTerm[s] THEN Nil ELSE @]
  /\ role' = [role EXCEPT ![s] = "Follower"]
  /\ votes' = [votes EXCEPT ![s] = {}]

LearnTerm(s, t) ==
  /\ t \in currentTerm[s] + 1 .. LatestTerm
  /\ Follow(s, t)
  /\ matchIndex' = [matchIndex EXCEPT ![s] = Zeros]
  /\ UNCHANGED <<log, configuration, ledger>>

\* A timeout, or a crash and a restart: all other state is durable.
StepDown(s) ==
  /\ role[s] # "Follower"
  /\ Follow(s, currentTerm[s])
  /\ matchIndex' = [matchIndex EXCEPT ![s] = Zeros]
  /\ UNCHANGED <<log, configuration, ledger>>

(***************************************************************************)
(* Replication.                                                            *)
(***************************************************************************)
\* Any command that leaves the configuration as it is.
ClientRequest(s) ==
  /\ role[s] = "Leader"
  /\ Len(log[s]) < MaxLog
  /\ AppendEntry(s, currentTerm[s], Nil)
  /\ UNCHANGED <<electionVars, matchIndex>>

\* The configuration of s once its log is `entries`. If an uncommitted
\* configuration was overwritten, the one before it applies again.
Adopted(s, entries) == Latest(entries)

\* s copies and acknowledges the first n entries of the leader of term t, from
\* AppendEntries or from a snapshot. Neither need be a member for the other.
Replicate(s, t, n) ==
  LET theirs == Prefix(ledger[t].log, n)
      merged == IF IsPrefix(theirs, log[s]) THEN log[s] ELSE theirs
  IN  /\ t >= currentTerm[s]
      /\ t = currentTerm[s] => role[s] # "Leader"
      /\ Follow(s, t)
      /\ log' = [log EXCEPT ![s] = merged]
      /\ configuration' = [configuration EXCEPT ![s] = Adopted(s, merged)]
      /\ matchIndex' = [p \in Server |->
           CASE p = s -> Zeros
             [] p # s /\ role[p] = "Leader" /\ currentTerm[p] = t ->
                  [matchIndex[p] EXCEPT ![s] = Max({@, n})]
             [] OTHER -> matchIndex[p]]
      /\ UNCHANGED ledger

\* A leader that has removed itself is no voter, so its own copy does not count.
IsReplicated(s, n) ==
  IsQuorum(configuration[s], {s} \cup {p \in Server : matchIndex[s][p] >= n})

AdvanceCommit(s, n) ==
  /\ role[s] = "Leader"
  /\ n > CommitIndex(s)
  /\ log[s][n].term = currentTerm[s]
  /\ IsReplicated(s, n)
  /\ ledger' = [ledger EXCEPT ![currentTerm[s]].commit = n]
  /\ UNCHANGED <<electionVars, log, configuration, matchIndex>>
=============================================================================
