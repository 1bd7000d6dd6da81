----------------------------- MODULE MCRaftCore -----------------------------
(***************************************************************************)
(* Bounds for RaftCore, its mutants and its negative controls.             *)
(***************************************************************************)
EXTENDS RaftCore, TLC

CONSTANTS a, b  \* two of the servers

AllServers == [t \in Term |-> Server]

Alternating == [t \in Term |-> IF t % 2 = 1 THEN {a} ELSE {b}]

\* As Alternating, but both may campaign in the first term.
BothInFirstTerm == [t \in Term |-> IF t = 1 THEN {a, b} ELSE Alternating[t]]

Symmetry == Permutations(Server)

\* a and b never follow or step down. Each forms a quorum with the third
\* server.
DuelingLeaders == \A s \in {a, b} : role'[s] = "Follower" => currentTerm'[s] = 0

(***************************************************************************)
(* Negative controls: none of these holds, and the traces show why.        *)
(***************************************************************************)
\* An uncommitted entry of a leader can be overwritten.
DebugOverwritten ==
  \A s \in Server : \A i \in 1 .. Len(log[s]) :
    \E t \in Term : IsPrefix(Prefix(log[s], i), ledger[t].log)
      /\ \A u \in Term : u > t /\ Len(ledger[u].log) >= i
           => IsPrefix(Prefix(log[s], i), ledger[u].log)

\* An entry of an earlier term can be on a quorum and yet not be committed:
\* figure 8 of the paper, (c).
DebugFigure8 ==
  ~\E s \in Server, i \in 1 .. 2 :
     /\ role[s] = "Leader"
     /\ i \in ledger[currentTerm[s]].commit + 1 .. Len(log[s])
     /\ log[s][i].term < currentTerm[s]
     /\ IsQuorum({s} \cup {p \in Server : matchIndex[s][p] = i})

(***************************************************************************)
(* Mutants: each replaces the action or the operator it is named after.    *)
(***************************************************************************)
\* An entry of an earlier term is committed by counting its replicas.
MayCommitOfAnyTerm(s, n) == TRUE

\* The votes of a server do not survive a crash ...
StepDownForgettingVote(s) ==
  /\ role' = [role EXCEPT ![s] = "Follower"]
  /\ votes' = [votes EXCEPT ![s] = {}]
  /\ matchIndex' = [matchIndex EXCEPT ![s] = Zeros]
  /\ votedFor' = [votedFor EXCEPT ![s] = Nil]
  /\ UNCHANGED <<currentTerm, log, ledger>>

\* ... nor does its term ...
StepDownForgettingTerm(s) ==
  /\ role' = [role EXCEPT ![s] = "Follower"]
  /\ votes' = [votes EXCEPT ![s] = {}]
  /\ matchIndex' = [matchIndex EXCEPT ![s] = Zeros]
  /\ currentTerm' = [currentTerm EXCEPT ![s] = 0]
  /\ votedFor' = [votedFor EXCEPT ![s] = Nil]
  /\ UNCHANGED <<log, ledger>>

\* ... nor its log.
StepDownForgettingLog(s) ==
  /\ role' = [role EXCEPT ![s] = "Follower"]
  /\ votes' = [votes EXCEPT ![s] = {}]
  /\ matchIndex' = [matchIndex EXCEPT ![s] = Zeros]
  /\ log' = [log EXCEPT ![s] = << >>]
  /\ UNCHANGED <<currentTerm, votedFor, ledger>>

\* A vote is given whatever the candidate's log is ...
AlwaysUpToDate(candidate, s) == TRUE

\* ... or to the longer log, whatever its terms.
LongerIsUpToDate(candidate, s) == Len(log[candidate]) >= Len(log[s])

\* A follower deletes all entries after those of a request.
MergedByTruncating(mine, theirs) == theirs

\* Half of the servers count as a quorum.
HalfIsQuorum(Q) == 2 * Cardinality(Q) >= Cardinality(Server)
=============================================================================
