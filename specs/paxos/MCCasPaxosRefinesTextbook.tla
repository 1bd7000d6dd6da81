--------------------- MODULE MCCasPaxosRefinesTextbook ---------------------
(***************************************************************************)
(* CASPaxos is single-decree Paxos on the first request of its register.   *)
(* Later requests extend the chosen state, and never change that one.      *)
(***************************************************************************)
EXTENDS MCCasPaxos

\* CasPaxos has no messages, so this records the promises as Paxos sends them.
VARIABLE promises

ProposalOf(b) == [ballot |-> b, value |-> Head(proposed[b])]

LastVote(a) ==
    IF accepted[a] = {} THEN [ballot |-> 0] ELSE ProposalOf(Max(accepted[a]))

RecordPromises ==
    promises' = promises \cup
        {[type |-> "Promise", source |-> a, ballot |-> promised'[a],
          last |-> LastVote(a)]
            : a \in {n \in Acceptor : promised'[n] # promised[n]
                                      /\ accepted'[n] = accepted[n]}}

\* CasPaxos lets the promise of a higher ballot stand for one of b. A proposer
\* that works by messages, as the code does, needs the promises of b itself.
ProposeWithOwnPromises(b) ==
    /\ b \in begun \ DOMAIN proposed
    /\ IsCurrent(b)
    /\ \E Q \in PrepareQuorum :
        /\ Q \subseteq {m.source : m \in {n \in promises : n.ballot = b}}
        /\ proposed' = proposed @@ (b :> ApplyOnce(Latest(Q, b), Owner(b)))
    /\ UNCHANGED <<begun, promised, accepted, ended>>

RecordedSpec ==
    Init /\ promises = {} /\ [][Next /\ RecordPromises]_<<vars, promises>>

Sent ==
    {[type |-> "Prepare", ballot |-> b] : b \in begun}
        \cup promises
        \cup {[type |-> "Accept", proposal |-> ProposalOf(b)]
                : b \in DOMAIN proposed}
        \cup UNION {{[type |-> "Accepted", source |-> a,
                      proposal |-> ProposalOf(b)] : b \in accepted[a]}
                    : a \in Acceptor}

Decree == INSTANCE Paxos WITH
    Value <- Request, Quorum <- PrepareQuorum, Alive <- Acceptor,
    accepted <- [a \in Acceptor |-> LastVote(a)], messages <- Sent

RefinesPaxos == Decree!Spec

============================================================================
