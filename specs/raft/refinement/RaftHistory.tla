---------------------------- MODULE RaftHistory -----------------------------
(***************************************************************************)
(* Raft with history variables: the log and the commit index of each       *)
(* term's leader, and the commit index at the time of each request. With   *)
(* them, Raft refines RaftCore and a linearizable store.                   *)
(*                                                                         *)
(* Not for Torn servers: RaftCore has no step for unsynced writes that     *)
(* survive a crash.                                                        *)
(***************************************************************************)
EXTENDS RaftProperties

VARIABLES
  ledger,     \* the log and the commit index of each term's leader
  requested   \* each request, with the commit index at that time

historyVars == <<ledger, requested>>
allVars == <<vars, historyVars>>

Longest(records) ==
  LET t == CHOOSE t \in DOMAIN records : \A u \in DOMAIN records :
             records[t].commit >= records[u].commit
  IN  SubSeq(records[t].log, 1, records[t].commit)

\* The committed entries.
CommittedLog == IF MaxTerm = 0 THEN << >> ELSE Longest(ledger)

\* The log of s as it would be without snapshots.
WholeLog(s) == SubSeq(CommittedLog, 1, snapshot[s].index) \o log[s]

\* The commands of the log that are executed.
Executed ==
  LET Upto[n \in 0 .. Len(CommittedLog)] ==
        IF n = 0 THEN << >>
        ELSE LET command == CommittedLog[n].command
                 before == Upto[n - 1]
                 isNew == \A i \in DOMAIN before :
                            before[i].client = command.client
                              => before[i].number < command.number
             IN  IF command = NoOp THEN before
                 ELSE IF isNew THEN Append(before, command) ELSE before
  IN  Upto[Len(CommittedLog)]

HistoryInit ==
  /\ Init
  /\ ledger = [t \in 1 .. MaxTerm |-> [log |-> << >>, commit |-> 0]]
  /\ requested = {}

\* A leader's commit index enters the ledger only once it has committed an
\* entry of its own term.
LedgerOf(s) ==
  LET before == SubSeq(CommittedLog, 1, snapshot'[s].index)
      index == commitIndex'[s]
      last == IF index = snapshot'[s].index THEN snapshot'[s].term
              ELSE log'[s][index - snapshot'[s].index].term
  IN  [log |-> before \o log'[s],
       commit |-> IF last = currentTerm'[s] THEN index ELSE 0]

Record ==
  /\ ledger' =
       IF role' = role /\ log' = log /\ commitIndex' = commitIndex THEN ledger
       ELSE [t \in 1 .. MaxTerm |->
              LET leaders == {s \in Server : role'[s] = "Leader"
                                             /\ currentTerm'[s] = t}
              IN  IF leaders = {} THEN ledger[t]
                  ELSE LedgerOf(CHOOSE s \in leaders : TRUE)]
  /\ requested' =
       IF number' = number THEN requested
       ELSE requested \cup
         {[request |-> m.request, since |-> Len(Executed),
           index |-> Len(CommittedLog)] :
            m \in {n \in messages' \ messages : n.type = "ClientRequest"}}

HistorySpec == HistoryInit /\ [][Next /\ Record]_allVars

(***************************************************************************)
(* Raft => RaftCore. A vote counts when it is given, an acknowledgement    *)
(* when it is sent: messages remember both.                                *)
(***************************************************************************)
VotesFor(s) ==
  {s} \cup {m.source : m \in {n \in OfType("RequestVoteResponse") :
              n.dest = s /\ n.term = currentTerm[s] /\ n.voteGranted}}

Acknowledged(s, p) ==
  Max({0} \cup {m.matchIndex : m \in
    {n \in OfType("AppendEntriesResponse")
             \cup OfType("InstallSnapshotResponse") :
       n.dest = s /\ n.source = p /\ n.term = currentTerm[s]}})

Command ==
  UNION {[client : {c}, number : 1 .. MaxRequest,
          operation : {o \in Workload[c] : ~IsQuery(o)}] : c \in Client}

Core == INSTANCE RaftCore WITH
  role <- [s \in Server |->
    IF role[s] \in {"Candidate", "Leader"} THEN role[s] ELSE "Follower"],
  votes <- [s \in Server |->
    IF role[s] = "Candidate" THEN VotesFor(s) ELSE {}],
  log <- [s \in Server |-> WholeLog(s)],
  matchIndex <- [s \in Server |-> [p \in Server |->
    IF role[s] = "Leader" /\ p # s THEN Acknowledged(s, p) ELSE 0]]

RefinesRaftCore == Core!Spec

(***************************************************************************)
(* Raft => one linearizable store.                                         *)
(***************************************************************************)
Answers ==
  {[request |-> m.request, answer |-> m.answer] :
     m \in OfType("ClientResponse")}

Store == INSTANCE LinearizableStore WITH
  hist <- Executed, answered <- Answers

RefinesLinearizableStore == Store!Spec

\* ReadIndex: when a leader answers a read, it has applied all entries that
\* were committed when the read was requested.
ReadsAreFreshProp ==
  [][\A s \in Server :
       LET Pending(known) == {r.request : r \in known}
       IN  role'[s] = "Leader" /\ currentTerm'[s] = currentTerm[s] =>
             \A q \in requested :
               q.request \in Pending(reads[s]) \ Pending(reads'[s])
                 => q.index <= applied[s]]_reads

\* Exactly once: the state machines have executed the commands of the log, and
\* none twice.
ExecutedOnceInv ==
  \A s \in Server :
    applied[s] <= Len(CommittedLog) =>
      machine[s] = AppliedAll(FirstMachine, SubSeq(CommittedLog, 1, applied[s]))
=============================================================================
Checked with the MCRaft*.cfg.
