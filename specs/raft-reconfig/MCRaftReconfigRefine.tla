------------------------ MODULE MCRaftReconfigRefine ------------------------
(***************************************************************************)
(* The state constraints of the scopes in which `refine` compares the code *)
(* with RaftReconfig.                                                      *)
(***************************************************************************)
EXTENDS MCRaftReconfig

CONSTANTS s1, s2, s3

\* s1 and s2 campaign in turn. A run ends with any other election.
Contender == <<s1, s2>>
InTurn ==
  /\ LatestTerm <= 2
  /\ \A s \in Server : votedFor[s] = s => s = Contender[currentTerm[s]]

\* A stricter one. s2 elects s1, which stays in office until it has begun its
\* last change. Then s2 may campaign, and does not time out again.
DuringChange ==
  LET hasBegun == 1 \in DOMAIN ledger /\ Len(ledger[1].log) >= MaxLog
  IN  /\ InTurn
      /\ votedFor[s3] # s1
      /\ LatestTerm = 2 => hasBegun /\ role[s2] # "Follower"
      /\ currentTerm[s1] = 1 /\ role[s1] = "Follower" => hasBegun

\* s2 campaigns only when all servers have the first entry.
AfterFirstEntry == LatestTerm = 2 => \A s \in Server : log[s] # << >>

\* s2 campaigns only when s1 has stepped down.
AfterStepDown == LatestTerm = 2 => role[s1] = "Follower"
=============================================================================
