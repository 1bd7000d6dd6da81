----------------------- MODULE MCRaftRefinesTextbook ------------------------
(***************************************************************************)
(* Every step of Raft is one or two steps of TextbookRaft, or one of the   *)
(* two further steps below. Not compared: snapshots, reads, torn writes    *)
(* and the messages of PreVote.                                            *)
(***************************************************************************)
EXTENDS MCRaft

\* The states of TextbookRaft through which the last step of Raft leads. Raft
\* waits until only the last of them is left.
VARIABLE shown

Now == Head(shown)

Textbook == INSTANCE TextbookRaft WITH
  None <- Nil,
  Command <- {NoOp} \cup UNION {[client : {c}, number : 1 .. MaxRequest,
                                 operation : Workload[c]] : c \in Client},
  currentTerm <- Now.currentTerm, votedFor <- Now.votedFor, log <- Now.log,
  role <- Now.role, commitIndex <- Now.commitIndex,
  lastApplied <- Now.lastApplied, votes <- Now.votes,
  nextIndex <- Now.nextIndex, matchIndex <- Now.matchIndex,
  messages <- Now.messages

Renamed(m, type, dest, fields) ==
  [type |-> type, dest |-> dest]
    @@ [field \in {"source", "term"} \cup fields |-> m[field]]

Translated(m) ==
  CASE m.type = "RequestVoteRequest" ->
         {Renamed(m, "RequestVote", p, {"lastLogIndex", "lastLogTerm"})
            : p \in Others(m.source)}
    [] m.type = "RequestVoteResponse" ->
         {Renamed(m, "RequestVoteReply", m.dest, {"voteGranted"})}
    [] m.type = "AppendEntriesRequest" ->
         {Renamed(m, "AppendEntries", m.dest,
                  {"prevLogIndex", "prevLogTerm", "entries", "leaderCommit"})}
    [] m.type = "AppendEntriesResponse" ->
         {Renamed(m, "AppendEntriesReply", m.dest, {"success", "matchIndex"})}
    [] OTHER -> {}

\* Raft clears the variables of a role when it ends, and figure 2 leaves them.
KeptUnless(roles, own, old) ==
  [s \in Server |-> IF role[s] \in roles \cup {"Crashed"} THEN own[s]
                    ELSE old[s]]

\* A server that asks for PreVotes still has its old role.
StateAfter(old) ==
  [currentTerm |-> currentTerm, votedFor |-> votedFor, log |-> log,
   commitIndex |-> commitIndex, lastApplied |-> applied,
   role |-> [s \in Server |-> CASE role[s] = "PreCandidate" -> old.role[s]
                                [] role[s] = "Crashed" -> "Follower"
                                [] OTHER -> role[s]],
   votes |-> KeptUnless({"Candidate"}, votes, old.votes),
   nextIndex |-> KeptUnless({"Leader"}, nextIndex, old.nextIndex),
   matchIndex |-> KeptUnless({"Leader"}, matchIndex, old.matchIndex),
   messages |-> UNION {Translated(m) : m \in messages}]

\* The state in the middle of a step that does two things.
Between(old, new) ==
  LET actors == {s \in Server : \/ old.currentTerm[s] # new.currentTerm[s]
                                \/ old.role[s] # new.role[s]
                                \/ old.nextIndex[s] # new.nextIndex[s]
                                \/ old.matchIndex[s] # new.matchIndex[s]}
      s == CHOOSE s \in actors : TRUE
  IN  CASE actors = {} -> << >>
        \* It learns a later term, and then handles the message.
        [] new.role[s] = "Follower" /\ new.currentTerm[s] > old.currentTerm[s]
           -> <<[old EXCEPT !.currentTerm = new.currentTerm,
                            !.votedFor[s] = Nil, !.role[s] = "Follower"]>>
        \* It becomes leader, and then appends the no-op.
        [] new.role[s] = "Leader" /\ old.role[s] # "Leader"
           -> <<[new EXCEPT !.log = old.log]>>
        \* It sends entries or counts a reply, and then moves nextIndex.
        [] new.role[s] = "Leader" /\ old.role[s] = "Leader"
           -> <<[new EXCEPT !.nextIndex[s] = [p \in Server |->
                   IF new.matchIndex[s][p] = old.matchIndex[s][p]
                   THEN old.nextIndex[s][p] ELSE new.matchIndex[s][p] + 1]]>>
        [] OTHER -> << >>

ShownInit ==
  /\ Init
  /\ shown = <<StateAfter([votes |-> votes, nextIndex |-> nextIndex,
                           matchIndex |-> matchIndex])>>

ShownNext ==
  IF Len(shown) > 1 THEN shown' = Tail(shown) /\ UNCHANGED vars
  ELSE /\ Next
       /\ \E old \in {Now} : \E new \in {StateAfter(old)'} :
            shown' = Append(Between(old, new), new)

ShownSpec == ShownInit /\ [][ShownNext]_<<vars, shown>>

\* Pipelining and conflict hints. The consistency check makes any guess safe.
MoveNextIndex == Now' = [Now EXCEPT !.nextIndex = Now'.nextIndex]

\* CheckQuorum: a leader steps down without a later term.
Resign == \E s \in Server : Now' = [Now EXCEPT !.role[s] = "Follower"]

RefinesTextbookRaft ==
  Textbook!Init /\ [][MoveNextIndex \/ Resign \/ Textbook!Next]_Now

\* Raft may refuse a vote as etcd does, and figure 2 may not.
NeverRefuse(s, m) == FALSE
=============================================================================
