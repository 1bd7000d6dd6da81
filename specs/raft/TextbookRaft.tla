---------------------------- MODULE TextbookRaft ----------------------------
(***************************************************************************)
(* Raft as in figure 2 of Ongaro and Ousterhout, "In Search of an          *)
(* Understandable Consensus Algorithm", 2014. Section numbers are the      *)
(* paper's. impl/raft/textbook.ts has a function for each action.          *)
(*                                                                         *)
(* The servers elect a leader. It puts the clients' commands in order in   *)
(* its log, and copies the log to the others. All servers apply the        *)
(* committed commands in that order, so their state machines agree.        *)
(*                                                                         *)
(* A message that was sent stays in `messages', so it may arrive late,     *)
(* twice or never. There is no time: a timer may fire at any moment, and   *)
(* Raft must be safe even then.                                            *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS Server, Command, None

\* Each variable but `messages' has one value for each server.
VARIABLES
  \* On disk before the server sends anything:
  currentTerm,  \* the latest term that the server has seen
  votedFor,     \* the candidate that has its vote in that term, or None
  log,          \* its entries, from index 1
  \* Lost in a crash:
  role,         \* "Follower", "Candidate" or "Leader"
  commitIndex,  \* the last entry that it knows to be committed
  lastApplied,  \* the last entry that its state machine has executed
  votes,        \* as a candidate: the servers that have voted for it
  nextIndex,    \* as a leader: the next entry to send to each follower
  matchIndex,   \* as a leader: the last entry that each is known to have
  \* The network:
  messages      \* all messages ever sent

durable == <<currentTerm, votedFor, log>>
progress == <<commitIndex, lastApplied>>
indexes == <<nextIndex, matchIndex>>
vars == <<durable, role, progress, votes, indexes, messages>>

\* An entry has the term of the leader that created it.
Entry == [term : Nat, command : Command]

TypeOK ==
  /\ currentTerm \in [Server -> Nat]
  /\ votedFor \in [Server -> Server \cup {None}]
  /\ log \in [Server -> Seq(Entry)]
  /\ role \in [Server -> {"Follower", "Candidate", "Leader"}]
  /\ commitIndex \in [Server -> Nat]
  /\ lastApplied \in [Server -> Nat]
  /\ votes \in [Server -> SUBSET Server]
  /\ nextIndex \in [Server -> [Server -> Nat]]
  /\ matchIndex \in [Server -> [Server -> Nat]]

PerServer(value) == [s \in Server |-> value]

Init ==
  /\ currentTerm = PerServer(0)
  /\ votedFor = PerServer(None)
  /\ log = PerServer(<< >>)
  /\ role = PerServer("Follower")
  /\ commitIndex = PerServer(0)
  /\ lastApplied = PerServer(0)
  /\ votes = PerServer({})
  /\ nextIndex = PerServer(PerServer(1))
  /\ matchIndex = PerServer(PerServer(0))
  /\ messages = {}

Min(a, b) == IF a < b THEN a ELSE b
Max(a, b) == IF a > b THEN a ELSE b
Send(m) == messages' = messages \cup {m}

\* Any two majorities have a server in common. Every rule below relies on it.
IsMajority(servers) == 2 * Cardinality(servers) > Cardinality(Server)

\* Index 0 stands for the empty beginning, which all logs share.
TermAt(s, index) == IF index = 0 THEN 0 ELSE log[s][index].term
LastTerm(s) == TermAt(s, Len(log[s]))
HasEntry(s, index, term) == index <= Len(log[s]) /\ TermAt(s, index) = term

(***************************************************************************)
(* Terms (section 5.1)                                                     *)
(***************************************************************************)
\* A later term in any message means that s is out of date. This is how an old
\* leader learns that it was replaced. Only after this step can s handle m.
UpdateTerm(s, m) ==
  /\ m.term > currentTerm[s]
  /\ currentTerm' = [currentTerm EXCEPT ![s] = m.term]
  /\ votedFor' = [votedFor EXCEPT ![s] = None]
  /\ role' = [role EXCEPT ![s] = "Follower"]
  /\ UNCHANGED <<log, progress, votes, indexes, messages>>

(***************************************************************************)
(* Leader election (section 5.2)                                           *)
(***************************************************************************)
\* s has not heard from a leader for a while. It begins the next term, votes
\* for itself, and tells the others how its log ends.
StartElection(s) ==
  /\ role[s] # "Leader"
  /\ currentTerm' = [currentTerm EXCEPT ![s] = @ + 1]
  /\ votedFor' = [votedFor EXCEPT ![s] = s]
  /\ role' = [role EXCEPT ![s] = "Candidate"]
  /\ votes' = [votes EXCEPT ![s] = {s}]
  /\ messages' = messages \cup
       {[type |-> "RequestVote", source |-> s, dest |-> peer,
         term |-> currentTerm[s] + 1,
         lastLogIndex |-> Len(log[s]), lastLogTerm |-> LastTerm(s)]
          : peer \in Server \ {s}}
  /\ UNCHANGED <<log, progress, indexes>>

\* One vote in each term, so that two candidates cannot both have a majority.
IsVoteFree(s, candidate) == votedFor[s] \in {None, candidate}

\* The election restriction (section 5.4.1): the candidate's log must be at
\* least as up-to-date as the voter's. A committed entry is on a majority, and
\* the winner needs a vote from that majority, so the winner has the entry.
IsUpToDate(s, m) ==
  \/ m.lastLogTerm > LastTerm(s)
  \/ m.lastLogTerm = LastTerm(s) /\ m.lastLogIndex >= Len(log[s])

\* A refusal is sent too, because its term tells a stale candidate to give up.
HandleRequestVote(s, m) ==
  /\ m.type = "RequestVote"
  /\ m.term <= currentTerm[s]
  /\ LET granted == /\ m.term = currentTerm[s]
                    /\ IsVoteFree(s, m.source)
                    /\ IsUpToDate(s, m)
     IN  /\ votedFor' = [votedFor EXCEPT ![s] = IF granted THEN m.source ELSE @]
         /\ Send([type |-> "RequestVoteReply", source |-> s, dest |-> m.source,
                  term |-> currentTerm[s], voteGranted |-> granted])
  /\ UNCHANGED <<currentTerm, log, role, progress, votes, indexes>>

\* A vote counts only in the term in which it was given.
CountVote(s, m) ==
  /\ m.type = "RequestVoteReply"
  /\ m.term = currentTerm[s]
  /\ role[s] = "Candidate"
  /\ m.voteGranted
  /\ votes' = [votes EXCEPT ![s] = @ \cup {m.source}]
  /\ UNCHANGED <<durable, role, progress, indexes, messages>>

\* nextIndex is a guess: that every follower has the whole log. matchIndex is
\* knowledge, and the new leader has none yet.
BecomeLeader(s) ==
  /\ role[s] = "Candidate"
  /\ IsMajority(votes[s])
  /\ role' = [role EXCEPT ![s] = "Leader"]
  /\ nextIndex' = [nextIndex EXCEPT ![s] = PerServer(Len(log[s]) + 1)]
  /\ matchIndex' = [matchIndex EXCEPT ![s] = PerServer(0)]
  /\ UNCHANGED <<durable, progress, votes, messages>>

(***************************************************************************)
(* Log replication (section 5.3)                                           *)
(***************************************************************************)
\* The client gets no answer yet: a later leader may still replace the entry.
ClientRequest(s, command) ==
  /\ role[s] = "Leader"
  /\ log' = [log EXCEPT
       ![s] = Append(@, [term |-> currentTerm[s], command |-> command])]
  /\ UNCHANGED <<currentTerm, votedFor, role, progress, votes, indexes,
                 messages>>

\* The leader sends the entries from nextIndex to `last', and names the entry
\* just before them. A message without entries is a heartbeat.
AppendEntries(s, peer, last) ==
  /\ role[s] = "Leader"
  /\ peer # s
  /\ LET previous == nextIndex[s][peer] - 1
     IN  /\ last \in previous .. Len(log[s])
         /\ Send([type |-> "AppendEntries", source |-> s, dest |-> peer,
                  term |-> currentTerm[s],
                  prevLogIndex |-> previous,
                  prevLogTerm |-> TermAt(s, previous),
                  entries |-> SubSeq(log[s], previous + 1, last),
                  leaderCommit |-> commitIndex[s]])
  /\ UNCHANGED <<durable, role, progress, votes, indexes>>

\* The consistency check. If s has the entry before the new ones, then by
\* induction its log equals the leader's up to there.
IsConsistent(s, m) == HasEntry(s, m.prevLogIndex, m.prevLogTerm)

\* A heartbeat or a late message brings nothing new. It must not shorten the
\* log, because s may have acknowledged later entries since.
HasAllEntries(s, m) ==
  \A n \in 1 .. Len(m.entries) :
    HasEntry(s, m.prevLogIndex + n, m.entries[n].term)

\* The reply says up to which index the logs are now known to agree: 0 after a
\* failure. Figure 2 needs no index, because an RPC pairs it with its request.
Reply(s, m, success, index) ==
  Send([type |-> "AppendEntriesReply", source |-> s, dest |-> m.source,
        term |-> currentTerm[s], success |-> success, matchIndex |-> index])

\* The sender was replaced. The term in the reply tells it so.
RejectOldLeader(s, m) ==
  /\ m.type = "AppendEntries"
  /\ m.term < currentTerm[s]
  /\ Reply(s, m, FALSE, 0)
  /\ UNCHANGED <<durable, role, progress, votes, indexes>>

\* The sender leads this term, so a candidate has lost. If an entry is missing
\* or conflicts, the message's entries replace all after prevLogIndex; those
\* before the first conflict are only written again. Beyond `last' the logs may
\* still differ, so s commits nothing there.
HandleAppendEntries(s, m) ==
  /\ m.type = "AppendEntries"
  /\ m.term = currentTerm[s]
  /\ role' = [role EXCEPT ![s] = "Follower"]
  /\ IF IsConsistent(s, m)
     THEN LET last == m.prevLogIndex + Len(m.entries)
          IN  /\ log' = [log EXCEPT ![s] =
                   IF HasAllEntries(s, m) THEN @
                   ELSE SubSeq(@, 1, m.prevLogIndex) \o m.entries]
              /\ commitIndex' = [commitIndex EXCEPT
                   ![s] = Max(@, Min(m.leaderCommit, last))]
              /\ Reply(s, m, TRUE, last)
     ELSE /\ Reply(s, m, FALSE, 0)
          /\ UNCHANGED <<log, commitIndex>>
  /\ UNCHANGED <<currentTerm, votedFor, lastApplied, votes, indexes>>

\* After a failure the leader goes back one entry, until the logs agree. Replies
\* may be late, so it never goes back behind what it knows.
HandleAppendEntriesReply(s, m) ==
  /\ m.type = "AppendEntriesReply"
  /\ m.term = currentTerm[s]
  /\ role[s] = "Leader"
  /\ LET match == Max(matchIndex[s][m.source], m.matchIndex)
     IN  /\ matchIndex' = [matchIndex EXCEPT ![s][m.source] = match]
         /\ nextIndex' = [nextIndex EXCEPT ![s][m.source] =
              IF m.success THEN match + 1 ELSE Max(@ - 1, match + 1)]
  /\ UNCHANGED <<durable, role, progress, votes, messages>>

(***************************************************************************)
(* Committing and applying (sections 5.3 and 5.4.2)                        *)
(***************************************************************************)
IsOnMajority(s, index) ==
  IsMajority({s} \cup {peer \in Server : matchIndex[s][peer] >= index})

\* A majority is not enough for an entry of an earlier term (figure 8):
\*   term 1: s1 leads, and logs a. No other server gets it.
\*   term 2: s3 elects s2, which logs b. No other server gets it.
\*   term 3: s3 elects s1, which copies a to s3. Now a is on a majority.
\*   term 4: s3 elects s2, because b has a later term than a. b replaces a.
\* Had s1 also copied an entry of term 3, s3 would have refused s2.
IsOfCurrentTerm(s, index) == TermAt(s, index) = currentTerm[s]

\* Committing an entry commits all entries before it, whatever their terms.
AdvanceCommitIndex(s, index) ==
  /\ role[s] = "Leader"
  /\ index \in commitIndex[s] + 1 .. Len(log[s])
  /\ IsOnMajority(s, index)
  /\ IsOfCurrentTerm(s, index)
  /\ commitIndex' = [commitIndex EXCEPT ![s] = index]
  /\ UNCHANGED <<durable, role, lastApplied, votes, indexes, messages>>

\* The state machine executes the next command. Now the leader may answer.
Apply(s) ==
  /\ lastApplied[s] < commitIndex[s]
  /\ lastApplied' = [lastApplied EXCEPT ![s] = @ + 1]
  /\ UNCHANGED <<durable, role, commitIndex, votes, indexes, messages>>

(***************************************************************************)
(* Crashes                                                                 *)
(***************************************************************************)
\* s crashes, and returns with its disk. A server that stays down is one that
\* takes no more steps.
Restart(s) ==
  /\ role' = [role EXCEPT ![s] = "Follower"]
  /\ commitIndex' = [commitIndex EXCEPT ![s] = 0]
  /\ lastApplied' = [lastApplied EXCEPT ![s] = 0]
  /\ votes' = [votes EXCEPT ![s] = {}]
  /\ nextIndex' = [nextIndex EXCEPT ![s] = PerServer(1)]
  /\ matchIndex' = [matchIndex EXCEPT ![s] = PerServer(0)]
  /\ UNCHANGED <<durable, messages>>

Next ==
  \/ \E s \in Server :
       \/ StartElection(s)
       \/ BecomeLeader(s)
       \/ \E command \in Command : ClientRequest(s, command)
       \/ \E peer \in Server, last \in 0 .. Len(log[s]) :
            AppendEntries(s, peer, last)
       \/ \E index \in 1 .. Len(log[s]) : AdvanceCommitIndex(s, index)
       \/ Apply(s)
       \/ Restart(s)
  \/ \E m \in messages :
       \/ UpdateTerm(m.dest, m)
       \/ HandleRequestVote(m.dest, m)
       \/ CountVote(m.dest, m)
       \/ RejectOldLeader(m.dest, m)
       \/ HandleAppendEntries(m.dest, m)
       \/ HandleAppendEntriesReply(m.dest, m)

Spec == Init /\ [][Next]_vars

(***************************************************************************)
(* What Raft guarantees (figure 3)                                         *)
(***************************************************************************)
\* These speak of what the servers know now, and a restart erases commitIndex.
\* RaftCore.tla remembers every commit, and checks them for all of the past.

\* Both servers have entries up to this index, and the same ones.
AgreeUpTo(s, t, index) ==
  /\ index <= Min(Len(log[s]), Len(log[t]))
  /\ SubSeq(log[s], 1, index) = SubSeq(log[t], 1, index)

\* Election Safety: no two servers lead in the same term.
ElectionSafetyInv ==
  \A s, t \in Server :
    role[s] = "Leader" /\ role[t] = "Leader" /\ currentTerm[s] = currentTerm[t]
      => s = t

\* Leader Append-Only: a leader never overwrites or deletes its entries.
LeaderAppendOnlyProp ==
  [][\A s \in Server : role[s] = "Leader" =>
       /\ Len(log'[s]) >= Len(log[s])
       /\ SubSeq(log'[s], 1, Len(log[s])) = log[s]]_log

\* Log Matching: two logs with the same term at an index are equal up to there.
LogMatchingInv ==
  \A s, t \in Server : \A index \in 1 .. Len(log[s]) :
    HasEntry(t, index, TermAt(s, index)) => AgreeUpTo(s, t, index)

\* Leader Completeness: the entries that a server knows to be committed are in
\* the log of every leader of its term or of a later one.
LeaderCompletenessInv ==
  \A s, leader \in Server :
    role[leader] = "Leader" /\ currentTerm[leader] >= currentTerm[s]
      => AgreeUpTo(s, leader, commitIndex[s])

\* State Machine Safety: no two state machines have executed different commands
\* at the same index. The other properties exist for the sake of this one.
StateMachineSafetyInv ==
  \A s, t \in Server : AgreeUpTo(s, t, Min(lastApplied[s], lastApplied[t]))

\* Not in figure 3, but the reason why a leader may count copies: a follower
\* with a matchIndex has reached the leader's term, so it rejects all earlier
\* leaders. It keeps those entries for as long as it stays in that term.
MatchIndexInv ==
  \A s, peer \in Server :
    role[s] = "Leader" /\ matchIndex[s][peer] > 0 =>
      /\ currentTerm[peer] >= currentTerm[s]
      /\ currentTerm[peer] = currentTerm[s]
           => AgreeUpTo(s, peer, matchIndex[s][peer])
=============================================================================
