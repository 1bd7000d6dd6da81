---- MODULE Rules ----
\* What Log must satisfy, and which of its runs are searched.
EXTENDS NetworkRules
VARIABLES term, role, log, commit

Nodes == {"s1", "s2", "s3"}
Own(s) == <<term[s], role[s], log[s], commit[s]>>
Changed == {s \in Nodes : Own(s)' # Own(s)}
Leaders == {s \in Nodes : role[s] = "leader"}
Latest == CHOOSE t \in {term[s] : s \in Nodes} : \A s \in Nodes : term[s] <= t
Committed(s) == SubSeq(log[s], 1, commit[s])
Begins(long, short) ==
  Len(short) <= Len(long) /\ SubSeq(long, 1, Len(short)) = short

Given == <<term, role, log, commit, messages>>
Start == \A s \in Nodes : Own(s) = <<0, "follower", <<>>, 0>>

OneLeaderInv == \A s, t \in Leaders : term[s] = term[t] => s = t

AgreementInv ==
  /\ \A s \in Nodes : commit[s] <= Len(log[s])
  /\ \A s, t \in Nodes :
       commit[s] <= commit[t] => Begins(log[t], Committed(s))

DurableInv ==
  \A s \in Nodes :
    /\ commit[s] > 0 => \E t \in Nodes \ {s} : Begins(log[t], Committed(s))
    /\ \A t \in Leaders : term[t] >= term[s] => Begins(log[t], Committed(s))

FollowerGoal == commit["s3"] > 0
SuccessorGoal ==
  \E i \in 1..commit["s2"] : log["s2"][1].term = 1 /\ log["s2"][i].term = 2

\* All runs would be too many. These include the one of figure 8.
Stands(s) == role'[s] = "candidate" /\ term'[s] > term[s]
Proposes(s) == s \in Leaders /\ role'[s] = "leader" /\ log'[s] # log[s]
EntriesOf(s, t) == {i \in DOMAIN log[s] : log[s][i].term = t}
IsShort == \A s \in Nodes : Cardinality(EntriesOf(s, 1)) < 2

Scope ==
  /\ \A s \in Changed :
       \* s1 and s2 stand in turn, each time against a leader.
       /\ Stands(s) =>
            /\ term'[s] = Latest + 1 /\ term'[s] <= 4
            /\ s = IF term'[s] % 2 = 1 THEN "s1" ELSE "s2"
            /\ Latest = 0 \/ \E t \in Leaders : term[t] = Latest
            /\ Latest = 2 => /\ IsShort /\ log["s3"] = <<>>
                             /\ \A t \in Nodes : commit[t] = 0
       \* Term 1 has up to two entries, and term 2 one.
       /\ Proposes(s) =>
            /\ term[s] = Latest /\ IsShort
            /\ Cardinality(EntriesOf(s, term[s])) + term[s] <= 2
       /\ term'[s] >= Latest
  \* Only servers of the latest term send. s1 and s2 do so when they enter a
  \* term, and while they lead with an entry.
  /\ \A s \in {m.source : m \in Sent} :
       /\ term'[s] >= Latest
       /\ \/ s = "s3" \/ term'[s] > term[s]
          \/ role'[s] = "leader" /\ (s \in Changed \/ log[s] # <<>>)

\* A leader that keeps a nextIndex for each follower has too many runs even
\* so. In these runs, s1 writes to s2 only in term 1, and nobody writes to s1.
\* Term 4 ends with its election.
NarrowScope ==
  /\ Scope
  /\ \A s \in {m.source : m \in Sent} \ Changed :
       s \in Leaders =>
         /\ term[s] < 4
         /\ term[s] = 1 \/ \E m \in Sent : m.dest = "s3"

\* Random runs go further: any server stands, and each term has entries. Without
\* these bounds, nearly every step would begin another election.
RandomScope ==
  /\ \A s \in Changed :
       /\ Stands(s) => /\ term[s] = Latest
                       /\ Latest = 0 \/ \E t \in Leaders :
                            term[t] = Latest /\ EntriesOf(t, Latest) # {}
       /\ Proposes(s) => Cardinality(EntriesOf(s, term[s])) < 2
====
