------------------------------ MODULE ReadIndex ------------------------------
(***************************************************************************)
(* Why a read index is fresh (Ongaro 2014, section 6.4).  The leader of    *)
(* term 1 may commit one write, another replica may be elected in term 2   *)
(* and commit one more, and one strong read is sent to either.             *)
(*                                                                         *)
(* A leader needs two things before it replies.  A majority must confirm,  *)
(* after the read began, that it knows no later term.  And an entry of the *)
(* leader's own term must be committed: a new leader has every committed   *)
(* write in its log, but does not know which ones are committed.           *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS Replica, First, Second  \* the leaders of terms 1 and 2

VARIABLES
    voters,     \* the replicas that are in term 2
    committed,  \* how many writes are committed
    known,      \* known[t]: how many the leader of term t has applied
    isReady,    \* whether the leader of term 2 has committed its first entry
    floor,      \* {n} once the read has begun, when n writes were committed
    acks,       \* acks[t]: the replicas that have confirmed term t since then
    replies     \* how many writes each reply shows

vars == <<voters, committed, known, isReady, floor, acks, replies>>

Term == 1..2
Leader(t) == IF t = 1 THEN First ELSE Second
IsMajority(S) == 2 * Cardinality(S) > Cardinality(Replica)
TermOf(r) == IF r \in voters THEN 2 ELSE 1
Leads(t) == TermOf(Leader(t)) = t /\ (t = 2 => IsMajority(voters))

TypeOK ==
    /\ voters \subseteq Replica
    /\ committed \in 0..2
    /\ known \in [Term -> 0..committed]
    /\ isReady \in BOOLEAN
    /\ floor \cup replies \subseteq 0..committed
    /\ acks \in [Term -> SUBSET Replica]

Init ==
    /\ voters = {} /\ committed = 0 /\ known = [t \in Term |-> 0]
    /\ isReady = FALSE /\ floor = {} /\ acks = [t \in Term |-> {}]
    /\ replies = {}

Vote(r) ==
    /\ r = Second \/ Second \in voters
    /\ voters' = voters \cup {r}
    /\ UNCHANGED <<committed, known, isReady, floor, acks, replies>>

CommitFirstEntry ==
    /\ Leads(2)
    /\ isReady' = TRUE
    /\ known' = [known EXCEPT ![2] = committed]
    /\ UNCHANGED <<voters, committed, floor, acks, replies>>

CommitWrite(t) ==
    /\ Leads(t)
    /\ IF t = 1 THEN IsMajority(Replica \ voters) ELSE isReady
    /\ committed < t
    /\ committed' = committed + 1
    /\ known' = [known EXCEPT ![t] = committed + 1]
    /\ UNCHANGED <<voters, isReady, floor, acks, replies>>

Begin ==
    /\ floor = {}
    /\ floor' = {committed}
    /\ UNCHANGED <<voters, committed, known, isReady, acks, replies>>

Confirm(r) ==
    /\ floor # {}
    /\ acks' = [acks EXCEPT ![TermOf(r)] = @ \cup {r}]
    /\ UNCHANGED <<voters, committed, known, isReady, floor, replies>>

IsConfirmed(t) == IsMajority(acks[t])
KnowsCommitted(t) == t = 2 => isReady

Reply(t) ==
    /\ floor # {}
    /\ Leads(t)
    /\ IsConfirmed(t)
    /\ KnowsCommitted(t)
    /\ replies' = replies \cup {known[t]}
    /\ UNCHANGED <<voters, committed, known, isReady, floor, acks>>

Next ==
    \/ Begin \/ CommitFirstEntry
    \/ \E r \in Replica : Vote(r) \/ Confirm(r)
    \/ \E t \in Term : CommitWrite(t) \/ Reply(t)

Spec == Init /\ [][Next]_vars

\* A reply shows every write that was committed when the read began.
FreshReadInv == \A n \in replies, least \in floor : n >= least

=============================================================================
