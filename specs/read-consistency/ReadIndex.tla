------------------------------ MODULE ReadIndex ------------------------------
(***************************************************************************)
(* Why a read index is fresh (Ongaro 2014, section 6.4).                   *)
(*                                                                         *)
(* A leader needs two things before it replies.  A majority must confirm,  *)
(* after the read began, that it knows no later term.  And an entry of the *)
(* leader's own term must be committed: a new leader has every committed   *)
(* write in its log, but does not know which ones are committed.           *)
(*                                                                         *)
(* Logs are not modelled.  Elect and Commit state what Raft guarantees,    *)
(* which specs/raft checks.  A confirmation counts from the moment at      *)
(* which it is sent, and the leader may reply at any later time.           *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Replica,
    MaxTerm, MaxRevision, MaxRound, MaxReplies  \* bounds

VARIABLES
    term,       \* term[r]: the latest term in which r has sent a message
    leads,      \* leads[r]: the term that r believes it leads, or 0
    applied,    \* applied[r]: the revision of the leader r; 0 until an entry
                \*   of its term is committed
    round,      \* round[r]: how many read indexes the leader r has asked for
    confirmed,  \* confirmed[r][q]: the last round that q has confirmed to r
    replies,    \* how many strong reads were answered
    elected,    \* history: the terms that had a leader
    known,      \* history: known[t] is the last revision of the leader of t
    reads       \* history: reads[r] has, for each round of the leader r, the
                \*   latest revision that any leader had when the round began

vars == <<term, leads, applied, round, confirmed, replies, elected, known,
          reads>>

Term == 1..MaxTerm
Revision == 1..MaxRevision
IsMajority(S) == 2 * Cardinality(S) > Cardinality(Replica)
Max(S) == CHOOSE n \in S : \A m \in S : m <= n
Zeros == [r \in Replica |-> 0]

TypeOK ==
    /\ term \in [Replica -> Term]
    /\ \A r \in Replica : leads[r] \in {0, term[r]}
    /\ applied \in [Replica -> 0..MaxRevision]
    /\ round \in [Replica -> 0..MaxRound]
    /\ confirmed \in [Replica -> [Replica -> 0..MaxRound]]
    /\ replies \in 0..MaxReplies
    /\ elected \subseteq Term
    /\ \A t \in elected : known[t] \in 0..MaxRevision
    /\ \A r \in Replica : \A read \in reads[r] : read.round \in 1..round[r]

Init ==
    /\ term = [r \in Replica |-> 1]
    /\ leads = Zeros /\ applied = Zeros /\ round = Zeros
    /\ confirmed = [r \in Replica |-> Zeros]
    /\ replies = 0
    /\ elected = {}
    /\ known = [t \in Term |-> 0]
    /\ reads = [r \in Replica |-> {}]

----------------------------------------------------------------------------
Advance(r, t) ==
    /\ leads[r] = 0
    /\ t >= term[r]
    /\ term' = [term EXCEPT ![r] = t]
    /\ UNCHANGED <<leads, applied, round, confirmed, replies, elected, known,
                   reads>>

\* A term has one leader, and a majority has reached the term before.
Elect(r) ==
    /\ term[r] \notin elected
    /\ IsMajority({q \in Replica : term[q] >= term[r]})
    /\ leads' = [leads EXCEPT ![r] = term[r]]
    /\ elected' = elected \cup {term[r]}
    /\ UNCHANGED <<term, applied, round, confirmed, replies, known, reads>>

\* The leader learns that an entry of its term is committed.  That entry
\* follows all that earlier leaders commit (leader completeness).
Commit(r, n) ==
    /\ leads[r] > 0
    /\ n > applied[r]
    /\ \A t \in elected :
        /\ t < leads[r] => known[t] <= n
        /\ t > leads[r] /\ known[t] > 0 => n <= known[t]
    /\ applied' = [applied EXCEPT ![r] = n]
    /\ known' = [known EXCEPT ![leads[r]] = n]
    /\ UNCHANGED <<term, leads, round, confirmed, replies, elected, reads>>

\* The leader sees a later term, loses its quorum, or crashes.
StepDown(r) ==
    /\ leads' = [leads EXCEPT ![r] = 0]
    /\ applied' = [applied EXCEPT ![r] = 0]
    /\ round' = [round EXCEPT ![r] = 0]
    /\ confirmed' = [confirmed EXCEPT ![r] = Zeros]
    /\ reads' = [reads EXCEPT ![r] = {}]
    /\ UNCHANGED <<term, replies, elected, known>>

----------------------------------------------------------------------------
AskReadIndex(r) ==
    LET read == [round |-> round[r] + 1,
                 floor |-> Max({known[t] : t \in elected})]
    IN  /\ leads[r] > 0
        /\ round[r] < MaxRound
        /\ round' = [round EXCEPT ![r] = read.round]
        /\ reads' = [reads EXCEPT ![r] = @ \cup {read}]
        /\ UNCHANGED <<term, leads, applied, confirmed, replies, elected,
                       known>>

\* q answers an AppendEntries that r has sent in round k.
Confirm(q, r, k) ==
    /\ q # r
    /\ term[q] = leads[r]
    /\ k <= round[r]
    /\ confirmed' = [confirmed EXCEPT ![r][q] = Max({@, k})]
    /\ UNCHANGED <<term, leads, applied, round, replies, elected, known, reads>>

IsConfirmed(r, k) ==
    IsMajority({r} \cup {q \in Replica : confirmed[r][q] >= k})

KnowsCommitted(r, k) == applied[r] > 0

MayReply(r, k) == IsConfirmed(r, k) /\ KnowsCommitted(r, k)

\* The reply to the read of round k shows revision n.
Reply(r, k, n) ==
    /\ \E read \in reads[r] : read.round = k
    /\ MayReply(r, k)
    /\ n = applied[r]
    /\ replies < MaxReplies
    /\ replies' = replies + 1
    /\ UNCHANGED <<term, leads, applied, round, confirmed, elected, known,
                   reads>>

Next ==
    \E r \in Replica :
        \/ \E t \in Term : Advance(r, t)
        \/ \E n \in Revision : Commit(r, n)
        \/ Elect(r) \/ StepDown(r) \/ AskReadIndex(r)
        \/ \E k \in 1..round[r] :
            \/ \E q \in Replica : Confirm(q, r, k)
            \/ \E n \in {applied[r]} : Reply(r, k, n)

Spec == Init /\ [][Next]_vars

\* A reply shows every write that any leader had applied when the read began.
FreshReadInv ==
    \A r \in Replica : \A read \in reads[r] :
        MayReply(r, read.round) => applied[r] >= read.floor

=============================================================================
