---------------------------- MODULE MCRaftRefine ----------------------------
(***************************************************************************)
(* The models that `refine` compares with the code. The state constraints  *)
(* bound every search. The action constraint only keeps model checking     *)
(* small, and the code is not held to it.                                  *)
(***************************************************************************)
EXTENDS MCRaft

(***************************************************************************)
(* The action constraint, which follows impl/raft/sending.ts.              *)
(***************************************************************************)
BatchMax == 2

EndOf(m) == m.prevLogIndex + Len(m.entries)

\* The AppendEntries requests that s has sent to p in `term`.
Sent(s, p, term) ==
  {n \in OfType("AppendEntriesRequest") :
     n.source = s /\ n.dest = p /\ n.term = term}

\* Those of its term that have its commit index and its read round.
SentLately(s, p) ==
  {n \in Sent(s, p, currentTerm[s]) :
     n.leaderCommit = commitIndex[s] /\ n.round = round[s]}

\* Until p has acknowledged a batch, the leader waits for the answer to each.
IsProbing(s, p) ==
  /\ matchIndex[s][p] = 0
  /\ \E n \in Sent(s, p, currentTerm[s]) :
       n.entries # << >> /\ EndOf(n) = nextIndex[s][p] - 1

Before(p) == IF p = s1 THEN {} ELSE IF p = s2 THEN {s1} ELSE {s1, s2}

\* A heartbeat announces a new commit index or read round. Otherwise it is
\* periodic, and goes to all peers in their order.
IsHeartbeatDue(s, p) ==
  \/ SentLately(s, p) = {}
  \/ \A q \in Before(p) \ {s} :
       \E n \in SentLately(s, q) : n.prevLogIndex = nextIndex[s][q] - 1

HasBatch(s, p) == nextIndex[s][p] <= LastIndex(s) /\ ~IsProbing(s, p)

\* Where the next request to p may end. A batch is as large as possible.
Ends(s, p) ==
  LET sent == nextIndex[s][p] - 1
  IN  (IF IsHeartbeatDue(s, p) THEN {sent} ELSE {}) \cup
      (IF HasBatch(s, p) THEN {Smaller(LastIndex(s), sent + BatchMax)} ELSE {})

\* The code takes these steps in the event that enables them.
HasFollowUp(s) ==
  \/ role[s] \in {"PreCandidate", "Candidate"} /\ IsQuorum(votes[s])
  \/ role[s] = "Leader" /\ \E i \in Replicated(s) : i > commitIndex[s]
  \/ applied[s] < commitIndex[s]

MustSend(s) ==
  /\ role[s] = "Leader"
  /\ \E p \in Others(s) : SentLately(s, p) = {} \/ HasBatch(s, p)

\* No other step comes between those of one event. A leader sends last, and
\* prefers a batch to a heartbeat.
EventsAreAtomic ==
  \A s \in {q \in Server : HasFollowUp(q) \/ MustSend(q)} :
    /\ UNCHANGED <<clientVars, matchIndex, round>>
    /\ role[s] = "Leader" => UNCHANGED log
    /\ \A p \in Others(s) :
         UNCHANGED <<currentTerm[p], role[p], leader[p], votes[p], log[p],
                     commitIndex[p], nextIndex[p]>>
    /\ \A m \in messages' \ messages :
         /\ "source" \in DOMAIN m => m.source = s
         /\ m.type = "AppendEntriesRequest" =>
              ~HasFollowUp(s) /\ (m.entries = << >> => ~HasBatch(s, m.dest))

LikeTheCode ==
  /\ EventsAreAtomic
  /\ \A m \in messages' \ messages :
       /\ m.type = "AppendEntriesRequest" => EndOf(m) \in Ends(m.source, m.dest)
       /\ m.type = "TimeoutNowRequest" =>
            applied[m.source] = LastIndex(m.source) /\ reads[m.source] = {}

(***************************************************************************)
(* State constraints. Each optional message doubles the number of states,  *)
(* so a run ends with the first one that these predicates reject.          *)
(***************************************************************************)
VotesGranted ==
  \A m \in OfType("PreVoteResponse") \cup OfType("RequestVoteResponse") :
    m.voteGranted

NoPeriodicHeartbeat ==
  \A m \in OfType("AppendEntriesRequest") :
    m.entries = << >> =>
      \A n \in Sent(m.source, m.dest, m.term) \ {m} :
        n.leaderCommit = m.leaderCommit /\ n.round = m.round
          => EndOf(n) > EndOf(m)

\* Only a heartbeat that confirms a read is answered.
NoIdleAnswer ==
  \A m \in OfType("AppendEntriesResponse") :
    m.success /\ m.matchIndex = m.prevLogIndex => m.round > 0

\* Only a server that has been cut off refuses, and only a batch.
OnlyBatchesRefused ==
  \A m \in OfType("AppendEntriesResponse") :
    ~m.success =>
      /\ m.source = s3
      /\ \E n \in Sent(m.dest, s3, m.term) :
           n.entries # << >> /\ n.prevLogIndex = m.prevLogIndex

\* The client calls when s1 has committed its first entry, and waits for the
\* answer. No leader accepts the request twice.
OneRequest ==
  /\ \A c \in Client :
       number[c] > 0 =>
         /\ commitIndex[s1] > 0
         /\ waiting[c] \/ OfType("ClientResponse") # {}
  /\ \A s \in Server :
       /\ round[s] <= 1
       /\ Cardinality({i \in DOMAIN log[s] : log[s][i].command # NoOp}) <= 1

\* A server that has campaigned follows only in a later term.
NoStepDown ==
  \A s \in Server : votedFor[s] = s => role[s] \in {"Candidate", "Leader"}

Bounded ==
  /\ VotesGranted
  /\ NoPeriodicHeartbeat
  /\ NoIdleAnswer
  /\ OnlyBatchesRefused
  /\ OneRequest
  /\ NoStepDown

\* s1 is elected, and transfers leadership to s2.
Transfer ==
  /\ Bounded
  /\ \A m \in OfType("PreVoteRequest") : m.source = s1 /\ m.term = 1

\* s1 leads term 1 without s3. Once it has logged the client's write, s2 may
\* time out, with or without that entry, and is elected by s3. Once s2 has
\* committed an entry, s1 may hear from it, and so may the client.
Failover ==
  /\ Bounded
  /\ \A m \in OfType("PreVoteRequest") :
       \/ m.source = s1 /\ m.term = 1
       \/ /\ m.source = s2 /\ m.term = 2
          /\ role[s2] # "Follower"
          /\ LastIndex(s1) > 1
  /\ currentTerm[s3] # 1
  /\ \A m \in OfType("PreVoteResponse") : m.source = s3 => m.term = 2
  /\ \A m \in OfType("RequestVoteResponse") : m.source # s1
  /\ \A c \in Client : number[c] > 0 => waiting[c]
  /\ \/ currentTerm[s2] = 2 /\ TermAt(s2, commitIndex[s2]) = 2
     \/ /\ currentTerm[s1] < 2
        /\ \A e \in Range(log[s2]) : e.term = 2 => e.command = NoOp
=============================================================================
