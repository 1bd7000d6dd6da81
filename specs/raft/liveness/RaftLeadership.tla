--------------------------- MODULE RaftLeadership ---------------------------
(***************************************************************************)
(* Why Raft elects a leader and keeps it under a lasting partial           *)
(* partition. Elections start from any state, on links that no longer      *)
(* change (after GST). A link may work in one direction only, and a server *)
(* may reach only some others, as at Cloudflare on 2020-11-02.             *)
(*                                                                         *)
(* An RPC is one step. No election timer fires while a heartbeat is in     *)
(* flight. Only differences between terms matter, so the lowest term is    *)
(* always 0, which keeps the state space finite.                           *)
(*                                                                         *)
(* Not modelled: logs. All are equal, so any server with a quorum may win. *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Server,
  Link,     \* the pairs <<s, p>> where messages from s arrive at p
  Nil,
  MaxAhead  \* how much terms differ at the beginning

VARIABLES
  term,     \* of each server, relative to the lowest
  role,     \* "Follower" or "Leader"
  leader    \* the leader that each server knows; Nil after a timeout

vars == <<term, role, leader>>

IsQuorum(Q) == 2 * Cardinality(Q) > Cardinality(Server)

Reaches(s, p) == s = p \/ <<s, p>> \in Link
Connected(s, p) == Reaches(s, p) /\ Reaches(p, s)

TypeOK ==
  /\ term \in [Server -> Nat]
  /\ role \in [Server -> {"Follower", "Leader"}]
  /\ leader \in [Server -> Server \cup {Nil}]

Lowest(f) == CHOOSE t \in {f[s] : s \in Server} :
               \A s \in Server : t <= f[s]
Relative(f) == [s \in Server |-> f[s] - Lowest(f)]

Init ==
  /\ term \in {Relative(f) : f \in [Server -> 0 .. MaxAhead]}
  /\ role \in [Server -> {"Follower", "Leader"}]
  /\ leader \in [Server -> Server \cup {Nil}]
  /\ \A s, p \in Server :
       /\ role[s] = "Leader" => leader[s] = s
       /\ role[s] = "Leader" /\ role[p] = "Leader" /\ s # p
            => term[s] # term[p]
       /\ leader[s] = p => term[p] >= term[s]
       /\ leader[s] = s => role[s] = "Leader"

(***************************************************************************)
(* Heartbeats: paper, section 5.2. A follower in a later term says so.     *)
(***************************************************************************)
\* A heartbeat from s to p would change the state.
HasEffect(s, p) ==
  /\ role[s] = "Leader"
  /\ Reaches(s, p)
  /\ IF term[p] > term[s] THEN Reaches(p, s)
     ELSE term[p] < term[s] \/ leader[p] # s

Heartbeat(s, p) ==
  /\ HasEffect(s, p)
  /\ IF term[p] > term[s]
     THEN /\ term' = Relative([term EXCEPT ![s] = term[p]])
          /\ role' = [role EXCEPT ![s] = "Follower"]
          /\ leader' = [leader EXCEPT ![s] = Nil]
     ELSE /\ term' = Relative([term EXCEPT ![p] = term[s]])
          /\ role' = [role EXCEPT ![p] = "Follower"]
          /\ leader' = [leader EXCEPT ![p] = s]

NoHeartbeatInFlight == \A s, p \in Server : ~HasEffect(s, p)

HasLiveLeader(s) ==
  /\ leader[s] # Nil
  /\ role[leader[s]] = "Leader"
  /\ term[leader[s]] = term[s]
  /\ Reaches(leader[s], s)

\* An election timeout without a heartbeat.
Timeout(s) ==
  /\ NoHeartbeatInFlight
  /\ leader[s] # Nil
  /\ ~HasLiveLeader(s)
  /\ leader' = [leader EXCEPT ![s] = Nil]
  /\ UNCHANGED <<term, role>>

(***************************************************************************)
(* CheckQuorum (thesis, section 6.2): a leader that no quorum answers      *)
(* steps down.                                                             *)
(***************************************************************************)
RecentActive(s) == {p \in Server : Connected(s, p) /\ leader[p] = s}

StepDown(s) ==
  /\ NoHeartbeatInFlight
  /\ role[s] = "Leader"
  /\ ~IsQuorum(RecentActive(s))
  /\ role' = [role EXCEPT ![s] = "Follower"]
  /\ leader' = [leader EXCEPT ![s] = Nil]
  /\ UNCHANGED term

(***************************************************************************)
(* Elections. With PreVote (thesis, section 9.6), s begins a term only if  *)
(* a quorum would elect it. A server with a live leader grants neither a   *)
(* PreVote nor a vote (section 4.2.3).                                     *)
(***************************************************************************)
IsLeaderless(p) == leader[p] = Nil

\* The servers that grant the PreVote of s.
PreVotes(s) ==
  {p \in Server : Connected(s, p) /\ IsLeaderless(p) /\ term[p] <= term[s]}

MayStart(s) == IsQuorum(PreVotes(s))

\* The servers that learn the new term of s.
Reached(s) ==
  {p \in Server : Reaches(s, p) /\ IsLeaderless(p) /\ term[p] <= term[s]}

StartElection(s) ==
  /\ NoHeartbeatInFlight
  /\ leader[s] = Nil
  /\ MayStart(s)
  /\ LET reached == Reached(s)
         isElected == IsQuorum({p \in reached : Reaches(p, s)})
     IN  /\ term' = Relative([p \in Server |->
              IF p \in reached THEN term[s] + 1 ELSE term[p]])
         /\ role' = [p \in Server |->
              IF p = s /\ isElected THEN "Leader"
              ELSE IF p \in reached THEN "Follower" ELSE role[p]]
         /\ leader' = [p \in Server |->
              IF p = s /\ isElected THEN s
              ELSE IF p \in reached THEN Nil ELSE leader[p]]

\* A server whose PreVote is rejected learns the term of the others.
LearnTerm(s, p) ==
  /\ NoHeartbeatInFlight
  /\ leader[s] = Nil
  /\ Connected(s, p)
  /\ term[p] > term[s]
  /\ IsLeaderless(p)
  /\ term' = Relative([term EXCEPT ![s] = term[p]])
  /\ UNCHANGED <<role, leader>>

Next ==
  \E s \in Server :
    \/ Timeout(s) \/ StepDown(s) \/ StartElection(s)
    \/ \E p \in Server : Heartbeat(s, p) \/ LearnTerm(s, p)

\* All timers run, all messages arrive where there is a link.
Fairness ==
  \A s \in Server :
    /\ WF_vars(Timeout(s)) /\ WF_vars(StepDown(s)) /\ WF_vars(StartElection(s))
    /\ \A p \in Server : WF_vars(Heartbeat(s, p)) /\ WF_vars(LearnTerm(s, p))

Spec == Init /\ [][Next]_vars /\ Fairness

\* At most one leader in a term.
ElectionSafetyInv ==
  \A s, p \in Server :
    role[s] = "Leader" /\ role[p] = "Leader" /\ term[s] = term[p] => s = p

\* Eventually one server leads for ever, and a quorum answers it. It is always
\* the same server, since a change of leader passes through a state without
\* one.
EventuallyLeaderProp ==
  <>[](\E s \in Server : role[s] = "Leader" /\ IsQuorum(RecentActive(s)))
=============================================================================
Checked with the MCRaftLeadership*.cfg.
