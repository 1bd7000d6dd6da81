--------------------------- MODULE MCTextbookRaft ---------------------------
(***************************************************************************)
(* Bounds for TextbookRaft, and the faulty definitions that the            *)
(* MCTextbookRaftBroken*.cfg substitute. Every set of messages is a state  *)
(* of its own, so each configuration allows only some of the runs.         *)
(***************************************************************************)
EXTENDS TextbookRaft, TLC

CONSTANTS
  s1, s2, s3,
  MaxTerm,      \* no later term begins
  MaxLog,       \* no log is longer
  Writing,      \* the terms in which clients send commands
  Copying       \* the terms in which leaders send AppendEntries

Bounded == \A s \in Server : currentTerm[s] <= MaxTerm /\ Len(log[s]) <= MaxLog

Sent == messages' \ messages

\* A configuration switches an action off by substituting one of these.
Never(s) == FALSE /\ UNCHANGED vars
Ignore(s, m) == FALSE /\ UNCHANGED vars

(***************************************************************************)
(* Action constraints.                                                     *)
(***************************************************************************)
OnlyInListedTerms ==
  /\ \A m \in Sent : m.type = "AppendEntries" => m.term \in Copying
  /\ \A s \in Server :
       role[s] = "Leader" /\ log'[s] # log[s] => currentTerm[s] \in Writing

\* s1 campaigns in the odd terms, and s2 in the even ones.
InTurn ==
  \A m \in Sent :
    m.type = "RequestVote" => m.source = IF m.term % 2 = 1 THEN s1 ELSE s2

TwoCandidates == \A m \in Sent : m.type = "RequestVote" => m.source # s3

\* s1 and s2 learn each other's terms, but only s3 votes for them and follows.
ThroughThirdServer ==
  \A m \in Sent : m.type # "RequestVote" => s3 \in {m.source, m.dest}

OnlyThirdServerVotes ==
  \A m \in Sent : m.type = "RequestVoteReply" => m.source = s3

CopiesToSecondServer == \A m \in Sent : m.type = "AppendEntries" => m.dest = s2

\* A leader falls silent when a later term begins. Its messages still arrive.
LatestLeaderSends ==
  \A m \in Sent :
    m.type = "AppendEntries" => \A s \in Server : currentTerm[s] <= m.term

\* A message without entries is sent only to announce a commit, or to find out
\* where the logs agree.
FewHeartbeats ==
  \A m \in Sent :
    m.type = "AppendEntries" /\ m.entries = << >> =>
      m.prevLogIndex = Len(log[m.source]) /\ m.prevLogIndex > 0

NoRefusedVotes == \A m \in Sent : m.type = "RequestVoteReply" => m.voteGranted

\* This bound favours no server and no kind of message.
FewMessages == Cardinality(messages) <= 8

Symmetry == Permutations(Server)

\* The view: no server reads the variables of a role that it does not have.
Relevant ==
  <<durable, role, progress, messages,
    [s \in Server |-> CASE role[s] = "Candidate" -> <<votes[s]>>
                        [] role[s] = "Leader"
                           -> <<nextIndex[s], matchIndex[s]>>
                        [] OTHER -> << >>]>>

(***************************************************************************)
(* Logs that differ in several entries take many steps to build. So a      *)
(* search may also begin after two terms, with any logs that they can      *)
(* leave behind.                                                           *)
(***************************************************************************)
EarlierLogs ==
  {entries \in UNION {[1 .. n -> [term : 1 .. 2, command : Command]]
                        : n \in 0 .. MaxLog} :
     \A i \in 2 .. Len(entries) : entries[i - 1].term <= entries[i].term}

\* The entries of one term, and all before them, come from one leader's log.
OneLeaderPerTerm ==
  \A s, t \in Server : \A i \in 1 .. Len(log[s]), j \in 1 .. Len(log[t]) :
    TermAt(s, i) = TermAt(t, j) => AgreeUpTo(s, t, Min(i, j))

\* The entry is on a majority, and the leaders of later terms had it too.
MayBeCommitted(s, index) ==
  /\ IsMajority({t \in Server : AgreeUpTo(s, t, index)})
  /\ \A t \in Server : LastTerm(t) > TermAt(s, index) => AgreeUpTo(s, t, index)

LastCommitted(s) ==
  CHOOSE index \in 0 .. Len(log[s]) :
    /\ MayBeCommitted(s, index)
    /\ \A later \in index + 1 .. Len(log[s]) : ~MayBeCommitted(s, later)

\* The second server has restarted, so it has yet to learn what is committed.
AfterTwoTerms ==
  /\ currentTerm = PerServer(2)
  /\ votedFor = PerServer(None)
  /\ log \in [Server -> EarlierLogs]
  /\ OneLeaderPerTerm
  /\ role = PerServer("Follower")
  /\ commitIndex = [s \in Server |-> IF s = s2 THEN 0 ELSE LastCommitted(s)]
  /\ lastApplied = PerServer(0)
  /\ votes = PerServer({})
  /\ nextIndex = PerServer(PerServer(1))
  /\ matchIndex = PerServer(PerServer(0))
  /\ messages = {}

(***************************************************************************)
(* Faulty definitions.                                                     *)
(***************************************************************************)
Always(s, x) == TRUE

IsLongEnough(s, m) == m.prevLogIndex <= Len(log[s])

\* A follower cuts its log after the entries of every request.
NeverAllEntries(s, m) == FALSE

RestartForgettingVote(s) ==
  /\ votedFor' = [votedFor EXCEPT ![s] = None]
  /\ role' = [role EXCEPT ![s] = "Follower"]
  /\ UNCHANGED <<currentTerm, log, progress, votes, indexes, messages>>
=============================================================================
