-------------------------- MODULE MCConsumerGroup --------------------------
(***************************************************************************)
(* For MCConsumerGroup*.cfg: symmetry, the limits of the scopes that are   *)
(* compared with the code, and the bugs.                                   *)
(***************************************************************************)
EXTENDS ConsumerGroup, TLC

Symmetric == Permutations(Member)

\* Only the session of the first generation's member expires.
FirstOwner(m) == generation = 1 /\ m \notin ready

NoCrash(m) == FALSE

----------------------------------------------------------------------------
\* The coordinator does not check the generation of a commit.
AnyGeneration(m, p, offset) ==
    \E g \in 1..generation : Work(m, g, p, offset - 1) \in consumed

\* Automatic commit: the offset is committed when the message is fetched.
OnFetch(m, p, offset) ==
    m \in active /\ assignments[accepted[m]].owner[p] = m

\* A delayed Join counts as the member's consent to the next generation.
AlwaysRevoked(m) == rebalancing

\* A new owner begins at the end of the log (auto.offset.reset = latest).
Latest(g, p) == end[p] - 1

============================================================================
