---------------------------- MODULE RaftElection ----------------------------
(***************************************************************************)
(* Leader election: paper, section 5.2; PreVote and CheckQuorum: thesis,   *)
(* sections 9.6 and 6.2. A server starts a new term only after a quorum    *)
(* has granted its PreVote. A server with a live leader ignores PreVote    *)
(* and RequestVote. A leader that no quorum answers steps down, so that    *)
(* its followers can elect another. A leader may also transfer leadership  *)
(* to a server of its choice (section 3.10).                               *)
(***************************************************************************)
EXTENDS RaftState

\* The election timeout of s: it forgets its leader and starts a PreVote.
Timeout(s) ==
  /\ role[s] \in {"Follower", "PreCandidate", "Candidate"}
  /\ MayCampaign(s, currentTerm[s] + 1)
  /\ role' = [role EXCEPT ![s] = "PreCandidate"]
  /\ leader' = [leader EXCEPT ![s] = Nil]
  /\ votes' = [votes EXCEPT ![s] = {s}]
  /\ Send([type |-> "PreVoteRequest", source |-> s,
           term |-> currentTerm[s] + 1,
           lastLogIndex |-> LastIndex(s), lastLogTerm |-> LastTerm(s)])
  /\ UNCHANGED <<currentTerm, votedFor, logVars, leaderVars, clientVars>>

\* A PreVote changes no state. A rejection carries the current term, so that a
\* stale candidate learns it.
HandlePreVoteRequest(s, m) ==
  /\ m.source # s
  /\ IsUp(s)
  /\ leader[s] = Nil
  /\ LET granted == /\ m.term > currentTerm[s]
                    /\ IsUpToDate(s, m.lastLogIndex, m.lastLogTerm)
     IN  Send([type |-> "PreVoteResponse", source |-> s, dest |-> m.source,
               term |-> IF granted THEN m.term ELSE currentTerm[s],
               voteGranted |-> granted])
  /\ UNCHANGED <<electionVars, logVars, leaderVars, clientVars>>

HandlePreVoteResponse(s, m) ==
  /\ m.dest = s
  /\ IsUp(s)
  /\ IF m.voteGranted
     THEN /\ role[s] = "PreCandidate"
          /\ m.term = currentTerm[s] + 1
          /\ votes' = [votes EXCEPT ![s] = @ \cup {m.source}]
          /\ UNCHANGED <<currentTerm, votedFor, role, leader, leaderVars>>
     ELSE /\ m.term > currentTerm[s]
          /\ Follow(s, m.term, Nil, Nil)
  /\ UNCHANGED <<logVars, messages, clientVars>>

\* s begins the next term, and votes for itself.
BecomeCandidate(s) ==
  /\ currentTerm' = [currentTerm EXCEPT ![s] = @ + 1]
  /\ votedFor' = [votedFor EXCEPT ![s] = s]
  /\ role' = [role EXCEPT ![s] = "Candidate"]
  /\ leader' = [leader EXCEPT ![s] = Nil]
  /\ votes' = [votes EXCEPT ![s] = {s}]
  /\ UNCHANGED <<logVars, leaderVars, clientVars>>

\* A quorum would vote for s.
StartElection(s) ==
  /\ role[s] = "PreCandidate"
  /\ IsQuorum(votes[s])
  /\ BecomeCandidate(s)
  /\ Send([type |-> "RequestVoteRequest", source |-> s,
           term |-> currentTerm[s] + 1,
           lastLogIndex |-> LastIndex(s), lastLogTerm |-> LastTerm(s)])

\* Leadership transfer: the leader s makes p campaign at once.
\* p must have the whole log, or else it could not win.
IsCaughtUp(s, p) == matchIndex[s][p] = LastIndex(s)

TransferLeadership(s, p) ==
  /\ role[s] = "Leader"
  /\ p # s
  /\ IsCaughtUp(s, p)
  /\ MayCampaign(p, currentTerm[s] + 1)
  /\ Send([type |-> "TimeoutNowRequest", source |-> s, dest |-> p,
           term |-> currentTerm[s]])
  /\ UNCHANGED <<electionVars, logVars, leaderVars, clientVars>>

\* The target of a transfer campaigns without a PreVote, and marks its
\* RequestVote as a transfer.
HandleTimeoutNowRequest(s, m) ==
  /\ m.dest = s
  /\ IsUp(s)
  /\ m.term = currentTerm[s]
  /\ BecomeCandidate(s)
  /\ Send([type |-> "RequestVoteRequest", source |-> s,
           term |-> currentTerm[s] + 1,
           lastLogIndex |-> LastIndex(s), lastLogTerm |-> LastTerm(s),
           transfer |-> TRUE])

IsTransfer(m) == "transfer" \in DOMAIN m

\* The paper grants every vote that is safe. A server that knows the leader of
\* the term may also refuse a new one, as in etcd.
MayRefuse(s, m) ==
  m.term = currentTerm[s] /\ leader[s] # Nil /\ votedFor[s] = Nil

Verdicts(s, m) ==
  LET isSafe == /\ m.term >= currentTerm[s]
                /\ VoteIn(s, m.term) \in {Nil, m.source}
                /\ IsUpToDate(s, m.lastLogIndex, m.lastLogTerm)
  IN  IF MayRefuse(s, m) THEN {isSafe, FALSE} ELSE {isSafe}

\* A server with a live leader ignores requests for votes in a later
\* term (thesis, section 4.2.3), unless that leader transfers leadership.
HandleRequestVoteRequest(s, m) ==
  /\ m.source # s
  /\ IsUp(s)
  /\ m.term > currentTerm[s] => leader[s] = Nil \/ IsTransfer(m)
  /\ \E granted \in Verdicts(s, m) :
         /\ CASE m.term > currentTerm[s] ->
                   Follow(s, m.term, IF granted THEN m.source ELSE Nil, Nil)
              [] m.term = currentTerm[s] /\ granted ->
                   /\ votedFor' = [votedFor EXCEPT ![s] = m.source]
                   /\ UNCHANGED <<currentTerm, role, leader, votes,
                                  leaderVars>>
              [] OTHER -> UNCHANGED <<electionVars, leaderVars>>
         /\ Send([type |-> "RequestVoteResponse", source |-> s,
                  dest |-> m.source, term |-> Larger(currentTerm[s], m.term),
                  voteGranted |-> granted])
  /\ UNCHANGED <<logVars, clientVars>>

HandleRequestVoteResponse(s, m) ==
  /\ m.dest = s
  /\ IsUp(s)
  /\ \/ /\ m.term > currentTerm[s]
        /\ Follow(s, m.term, Nil, Nil)
     \/ /\ m.term = currentTerm[s]
        /\ m.voteGranted
        /\ role[s] = "Candidate"
        /\ votes' = [votes EXCEPT ![s] = @ \cup {m.source}]
        /\ UNCHANGED <<currentTerm, votedFor, role, leader, leaderVars>>
  /\ UNCHANGED <<logVars, messages, clientVars>>

\* The new leader appends a no-op entry. Entries of earlier terms commit
\* together with it (paper, section 8).
BecomeLeader(s) ==
  /\ role[s] = "Candidate"
  /\ IsQuorum(votes[s])
  /\ role' = [role EXCEPT ![s] = "Leader"]
  /\ leader' = [leader EXCEPT ![s] = s]
  /\ votes' = [votes EXCEPT ![s] = {}]
  /\ nextIndex' = [nextIndex EXCEPT
       ![s] = [p \in Server |-> LastIndex(s) + 1]]
  /\ log' = [log EXCEPT
       ![s] = Append(@, [term |-> currentTerm[s], command |-> NoOp])]
  /\ UNCHANGED <<currentTerm, votedFor, snapshot, commitIndex, applied,
                 machine, matchIndex, round, reads, messages, clientVars>>

\* CheckQuorum: for an election timeout, no quorum has answered the leader.
StepDown(s) ==
  /\ role[s] = "Leader"
  /\ Follow(s, currentTerm[s], votedFor[s], Nil)
  /\ UNCHANGED <<logVars, messages, clientVars>>
=============================================================================
