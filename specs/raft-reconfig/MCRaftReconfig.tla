--------------------------- MODULE MCRaftReconfig ---------------------------
(***************************************************************************)
(* Bounds for RaftReconfig, its mutants and its negative controls.         *)
(***************************************************************************)
EXTENDS RaftReconfig

Symmetry == Permutations(Server)

NoRequest(s) == FALSE /\ UNCHANGED vars

(***************************************************************************)
(* For generated histories only. After a crash of its process, a server    *)
(* may recover writes that it had not synced or acknowledged. Survive      *)
(* accepts them if the invariants still hold. Raft's module RaftCrash      *)
(* describes them exactly.                                                 *)
(***************************************************************************)
AnyVoters == SUBSET Server \ {{}}
RoleOrDown == {"Follower", "Candidate", "Leader", "Down"}

Crash(s) ==
  /\ role' = [role EXCEPT ![s] = "Down"]
  /\ votes' = [votes EXCEPT ![s] = {}]
  /\ matchIndex' = [matchIndex EXCEPT ![s] = Zeros]
  /\ UNCHANGED <<currentTerm, votedFor, log, configuration, ledger>>

Survive(s) ==
  /\ role[s] = "Down"
  /\ role' \in {role, [role EXCEPT ![s] = "Follower"]}
  /\ currentTerm'[s] >= currentTerm[s]
  /\ currentTerm'[s] = currentTerm[s] => votedFor[s] \in {Nil, votedFor'[s]}
  /\ IsPrefix(log[s], log'[s]) \/ ~IsPrefix(log'[s], log[s])
  /\ \A t \in DOMAIN ledger :
       /\ IsPrefix(ledger[t].log, ledger'[t].log)
       /\ ledger'[t].commit = ledger[t].commit
  /\ \A p \in Server \ {s} :
       UNCHANGED <<currentTerm[p], votedFor[p], log[p], configuration[p]>>
  /\ UNCHANGED <<votes, matchIndex>>

ReplayNext == Next \/ \E s \in Server : Crash(s) \/ Survive(s)
ReplaySpec == Init /\ [][ReplayNext]_vars /\ Fairness

(***************************************************************************)
(* A coarser Next, which reaches four servers and three terms. An election *)
(* is one step, a follower copies the leader's whole log, and clients only *)
(* change the membership.                                                  *)
(***************************************************************************)
Elect(c, Q) ==
  LET t == Max({currentTerm[s] : s \in Q}) + 1
  IN  /\ c \in Q
      /\ t <= MaxTerm
      /\ MayCampaign(c)
      /\ Q \subseteq Voters(configuration[c]) \cup {c}
      /\ IsQuorum(configuration[c], Q)
      /\ \A s \in Q \ {c} :
           IsUpToDate(c, s) /\ ~IsQuorum(configuration[c], Q \ {s})
      /\ currentTerm' = [s \in Server |-> IF s \in Q THEN t ELSE currentTerm[s]]
      /\ role' = [s \in Server |->
           IF s = c THEN "Leader" ELSE IF s \in Q THEN "Follower" ELSE role[s]]
      /\ matchIndex' =
           [s \in Server |-> IF s \in Q THEN Zeros ELSE matchIndex[s]]
      /\ AppendEntry(c, t, Nil)
      /\ UNCHANGED <<votedFor, votes>>

CoarseNext ==
  \E s \in Server :
    \/ \E Q \in SUBSET Server : Elect(s, Q)
    \/ /\ role[s] = "Leader"
       /\ \/ \E p \in Members(configuration[s]) :
               Replicate(p, currentTerm[s], Len(log[s]))
          \/ AdvanceCommit(s, Len(log[s]))
          \/ Reconfigure(s)

CoarseSpec == Init /\ [][CoarseNext]_vars

(***************************************************************************)
(* Negative controls: each is violated, so its state is reachable.         *)
(***************************************************************************)
\* An uncommitted configuration is overwritten in every log.
DebugRolledBack ==
  \A t \in DOMAIN ledger :
    LET old == ledger[t].log
    IN  ~(/\ LatestIndex(old) = Len(old)
          /\ Len(old) <= Len(CommittedLog)
          /\ ~IsPrefix(old, CommittedLog)
          /\ \A p \in Server : ~IsPrefix(old, log[p]))

\* A server is elected although its own configuration has removed it.
DebugRemovedIsElected ==
  \A s \in Server :
    role[s] = "Leader" /\ CommitIndex(s) = 0 => s \in Voters(configuration[s])

\* All voters are replaced.
DebugAllReplaced == Voters(Latest(CommittedLog)) \cap FirstVoter # {}

(***************************************************************************)
(* Mutants: each replaces an operator in a configuration.                  *)
(***************************************************************************)
Always(s) == TRUE
AlwaysCaughtUp(s, p) == TRUE

\* A follower has not yet applied any configuration entry in its log.
NotApplied(s, entries) == configuration[s]

\* A follower keeps a configuration whose entry was overwritten.
NotRolledBack(s, entries) ==
  IF LatestIndex(entries) = 0 THEN configuration[s] ELSE Latest(entries)

\* A joint configuration asks only the new voters.
IsQuorumOfNew(c, Q) == IsMajority(Q, c.voters)

\* A leader that has removed itself counts its own copy.
IsReplicatedCountingSelf(s, n) ==
  2 * (1 + Cardinality({p \in configuration[s].voters : matchIndex[s][p] >= n}))
    > Cardinality(configuration[s].voters)

\* The coarse steps and other commands, which that mutant needs.
WritingSpec ==
  Init /\ [][CoarseNext \/ \E s \in Server : ClientRequest(s)]_vars

\* Only the leader that began joint consensus ends it.
LeaveOwnJoint(s) ==
  LET c == configuration[s]
  IN  /\ IsSettled(s)
      /\ IsJoint(c)
      /\ log[s][LatestIndex(log[s])].term = currentTerm[s]
      /\ Configure(s, Simple(c.voters, c.learners))

\* A removed server is started with an empty disk under its old name.
Wipe(s) ==
  /\ s \notin Members(Latest(CommittedLog))
  /\ role[s] = "Follower"
  /\ currentTerm' = [currentTerm EXCEPT ![s] = 0]
  /\ log' = [log EXCEPT ![s] = << >>]
  /\ configuration' = [configuration EXCEPT ![s] = Bootstrap]
  /\ UNCHANGED <<votedFor, role, votes, matchIndex, ledger>>

WipingSpec == Init /\ [][CoarseNext \/ \E s \in Server : Wipe(s)]_vars
=============================================================================
