------------------------------ MODULE CasPaxos ------------------------------
(* CASPaxos without messages. A value is a sequence of <<client, number>>.  *)
(* The results of calls are left to the check of the history.               *)
EXTENDS Naturals, Sequences, FiniteSets
CONSTANTS Replica, Client
VARIABLES
  promised, accepted, value,
  answered, \* the number of each client's calls that have returned
  promises, \* hidden: what each acceptor had when it promised
  votes     \* hidden: all that was ever accepted
vars == <<promised, accepted, value, answered, promises, votes>>

IsQuorum(S) == 2 * Cardinality({x.by : x \in S}) > Cardinality(Replica)
Range(f) == {f[x] : x \in DOMAIN f}
Max(S) == CHOOSE x \in S : \A y \in S : x >= y
IsPrefix(a, b) == Len(a) <= Len(b) /\ a = SubSeq(b, 1, Len(a))
Chosen == {v \in votes : IsQuorum({w \in votes : w.ballot = v.ballot})}
Requests == UNION {{c} \X (1..(answered[c] + 1)) : c \in Client}

Init ==
  /\ promised = [r \in Replica |-> 0] /\ accepted = promised
  /\ value = [r \in Replica |-> <<>>] /\ answered = [c \in Client |-> 0]
  /\ promises = {} /\ votes = {}

Promise(r, b) ==
  /\ b > promised[r]
  /\ promised' = [promised EXCEPT ![r] = b]
  /\ promises' = promises \cup
       {[by |-> r, ballot |-> b, accepted |-> accepted[r], value |-> value[r]]}
  /\ UNCHANGED <<accepted, value, answered, votes>>

Store(r, b, v) ==
  /\ promised' = [promised EXCEPT ![r] = b]
  /\ accepted' = [accepted EXCEPT ![r] = b]
  /\ value' = [value EXCEPT ![r] = v]
  /\ votes' = votes \cup {[by |-> r, ballot |-> b, value |-> v]}
  /\ UNCHANGED <<answered, promises>>

\* The first vote of a ballot builds on the latest value of a quorum.
Propose(r, best) ==
  /\ best.ballot >= promised[r]
  /\ \A v \in votes : v.ballot # best.ballot
  /\ IsQuorum({p \in promises : p.ballot = best.ballot /\ p.accepted <= best.accepted})
  /\ \E v \in {best.value} \cup {Append(best.value, e) : e \in Requests \ Range(best.value)} :
       Store(r, best.ballot, v)

Accept(r, v) == v.ballot >= promised[r] /\ Store(r, v.ballot, v.value)

\* Every call needs a chosen ballot of its own.
Reply(c) ==
  /\ Cardinality({v.ballot : v \in Chosen}) > Cardinality(Requests) - Cardinality(Client)
  /\ answered' = [answered EXCEPT ![c] = @ + 1]
  /\ UNCHANGED <<promised, accepted, value, promises, votes>>

Next ==
  \/ \E c \in Client : Reply(c)
  \/ \E r \in Replica :
       \/ \E b \in 1..(Max(Range(promised)) + 2 * Cardinality(Replica)) : Promise(r, b)
       \/ \E best \in promises : Propose(r, best)
       \/ \E v \in votes : Accept(r, v)
Spec == Init /\ [][Next]_vars

DurableInv == \A v \in Chosen, w \in votes : v.ballot <= w.ballot => IsPrefix(v.value, w.value)
==============================================================================
