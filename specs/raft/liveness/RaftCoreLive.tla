---------------------------- MODULE RaftCoreLive ----------------------------
(***************************************************************************)
(* Liveness once the network is stable (Ongaro and Ousterhout, section     *)
(* 5.6: broadcast time << election timeout << time between failures). The  *)
(* last term is the stable one. It may begin in any state that earlier     *)
(* terms can leave. The assumptions:                                       *)
(*                                                                         *)
(* 1. Its candidate can win. Randomized timeouts eventually find such a    *)
(* server, and PreVote keeps others from using up terms.                   *)
(*                                                                         *)
(* 2. No other server campaigns, and neither the candidate nor the leader  *)
(* times out.                                                              *)
(*                                                                         *)
(* 3. Messages of earlier leaders have arrived, or never will.             *)
(*                                                                         *)
(* 4. A majority is up and stays up. The others may do anything.           *)
(***************************************************************************)
EXTENDS RaftCore

CONSTANT
  Up  \* the servers that are up in the stable term

IsStable == \E s \in Server : currentTerm[s] = MaxTerm

WouldBeElected(c) == IsQuorum({s \in Up : s = c \/ IsUpToDate(c, s)})

Campaigns(s) == currentTerm[s] < MaxTerm /\ role'[s] = "Candidate"
                  /\ currentTerm'[s] = MaxTerm

\* The assumptions, as a condition on every step. RaftCore models the crash of
\* a candidate as votes that come too late; the candidate of the stable term
\* does not crash.
Stable ==
  \A s \in Server :
    /\ Campaigns(s) => s \in Up /\ ~IsStable /\ WouldBeElected(s)
    /\ currentTerm[s] = MaxTerm /\ role[s] # "Follower"
         => role'[s] # "Follower"
    /\ currentTerm'[s] = MaxTerm /\ votedFor'[s] \notin {Nil, s}
         => role[votedFor'[s]] # "Follower"
    /\ IsStable /\ log'[s] # log[s] => currentTerm'[s] = MaxTerm

Stably(A) == A /\ Stable

Fairness ==
  /\ WF_vars(Stably(\E s \in Server : StartElection(s, MaxTerm)))
  /\ \A s \in Up :
       /\ \A c \in Up : WF_vars(Stably(Vote(s, c, MaxTerm)))
       /\ WF_vars(Stably(BecomeLeader(s)))
       /\ WF_vars(Stably(
            AppendEntries(s, MaxTerm, Len(ledger[MaxTerm].log))
              /\ (log' # log \/ matchIndex' # matchIndex)))
       /\ WF_vars(Stably(
            \E n \in 1 .. Len(log[s]) : AdvanceCommit(s, n)))

LiveSpec == Init /\ [][Next /\ Stable]_vars /\ Fairness

\* Eventually one server leads for ever.
EventuallyLeaderProp ==
  <>[](\E s \in Server : role[s] = "Leader" /\ currentTerm[s] = MaxTerm)

\* Every entry in the stable leader's log is eventually committed, including
\* those of earlier leaders.
RequestsCommitProp ==
  \A i \in 1 .. MaxLog + MaxTerm :
    Len(ledger[MaxTerm].log) >= i ~> ledger[MaxTerm].commit >= i
=============================================================================
Checked with the MCRaftCoreLive*.cfg.
