-------------------------------- MODULE Raft --------------------------------
(* Raft without messages. An entry is <<term, client, number>>.            *)
EXTENDS Naturals, Sequences, FiniteSets
CONSTANTS Replica, Client, None
VARIABLES
  term, vote, log, commit,
  answered, \* the number of each client's calls that have returned
  ballots,  \* hidden: all votes, each with the voter's log
  led       \* hidden: each term's leader, its log, and how much each replica held
vars == <<term, vote, log, commit, answered, ballots, led>>

Quorum == {Q \in SUBSET Replica : 2 * Cardinality(Q) > Cardinality(Replica)}
Range(f) == {f[x] : x \in DOMAIN f}
Max(S) == CHOOSE x \in S : \A y \in S : x >= y
IsPrefix(a, b) == Len(a) <= Len(b) /\ a = SubSeq(b, 1, Len(a))
LastTerm(l) == IF l = <<>> THEN 0 ELSE l[Len(l)][1]
IsCurrent(a, b) == \/ LastTerm(a) > LastTerm(b)
                   \/ LastTerm(a) = LastTerm(b) /\ Len(a) >= Len(b)
Chosen(t) == SubSeq(led[t].log, 1, Max({0} \cup {n \in Range(led[t].held) \ {0} :
  led[t].log[n][1] = t /\ \E Q \in Quorum : \A q \in Q : led[t].held[q] >= n}))

Init ==
  /\ term = [r \in Replica |-> 0] /\ commit = term
  /\ vote = [r \in Replica |-> None] /\ log = [r \in Replica |-> <<>>]
  /\ answered = [c \in Client |-> 0] /\ ballots = {} /\ led = <<>>

Cast(r, t, c) ==
  /\ term' = [term EXCEPT ![r] = t] /\ vote' = [vote EXCEPT ![r] = c]
  /\ ballots' = ballots \cup {[by |-> r, term |-> t, for |-> c, log |-> log[r]]}
  /\ UNCHANGED <<log, commit, answered, led>>

Campaign(r) == Cast(r, term[r] + 1, r)
LearnTerm(r, t) == t > term[r] /\ Cast(r, t, None)
Vote(r, b) ==
  /\ vote[r] = None /\ b.term = term[r] /\ b.by = b.for
  /\ IsCurrent(b.log, log[r])
  /\ Cast(r, term[r], b.for)

Lead(r) ==
  /\ term[r] \notin DOMAIN led
  /\ {b.by : b \in {x \in ballots : x.term = term[r] /\ x.for = r}} \in Quorum
  /\ log' = [log EXCEPT ![r] = Append(@, <<term[r], None, 0>>)]
  /\ led' = [t \in DOMAIN led \cup {term[r]} |-> IF t # term[r] THEN led[t] ELSE
       [leader |-> r, log |-> log'[r],
        held |-> [q \in Replica |-> IF q = r THEN Len(log'[r]) ELSE 0]]]
  /\ UNCHANGED <<term, vote, commit, answered, ballots>>

Request(r, c, n) ==
  /\ term[r] \in DOMAIN led /\ led[term[r]].leader = r
  /\ \A e \in Range(log[r]) : e[2] = c => e[3] < n
  /\ log' = [log EXCEPT ![r] = Append(@, <<term[r], c, n>>)]
  /\ led' = [led EXCEPT ![term[r]].log = log'[r], ![term[r]].held[r] = Len(log'[r])]
  /\ UNCHANGED <<term, vote, commit, answered, ballots>>

Follow(r, t, n) ==
  /\ t = term[r]
  /\ ~IsPrefix(SubSeq(led[t].log, 1, n), log[r])
  /\ log' = [log EXCEPT ![r] = SubSeq(led[t].log, 1, n)]
  /\ led' = [led EXCEPT ![t].held[r] = n]
  /\ UNCHANGED <<term, vote, commit, answered, ballots>>

\* The number falls to 0 at a restart.
Commit(r, n) ==
  /\ n > 0 => n > commit[r] /\ \E t \in DOMAIN led : IsPrefix(SubSeq(log[r], 1, n), Chosen(t))
  /\ commit' = [commit EXCEPT ![r] = n]
  /\ UNCHANGED <<term, vote, log, answered, ballots, led>>

Reply(c) ==
  /\ \E t \in DOMAIN led : \E e \in Range(Chosen(t)) : e[2] = c /\ e[3] = answered[c] + 1
  /\ answered' = [answered EXCEPT ![c] = @ + 1]
  /\ UNCHANGED <<term, vote, log, commit, ballots, led>>

Next ==
  \/ \E c \in Client : Reply(c)
  \/ \E r \in Replica :
       \/ Campaign(r) \/ Lead(r)
       \/ \E t \in 1..Max(Range(term)) : LearnTerm(r, t)
       \/ \E b \in ballots : Vote(r, b)
       \/ \E c \in Client : \E n \in 1..(answered[c] + 1) : Request(r, c, n)
       \/ \E t \in DOMAIN led : \E n \in 1..Len(led[t].log) : Follow(r, t, n)
       \/ \E n \in 0..Len(log[r]) : Commit(r, n)
Spec == Init /\ [][Next]_vars

LeaderCompletenessInv == \A t, u \in DOMAIN led : t < u => IsPrefix(Chosen(t), led[u].log)
==============================================================================
