---- MODULE Rules ----
\* What Election must satisfy, and which of its runs are searched.
EXTENDS NetworkRules
VARIABLES term, role

Nodes == {"s1", "s2", "s3"}
Changed == {s \in Nodes : term'[s] # term[s] \/ role'[s] # role[s]}
Leaders == {s \in Nodes : role[s] = "leader"}

Given == <<term, role, messages>>
Start == \A s \in Nodes : term[s] = 0 /\ role[s] = "follower"

OneLeaderInv == \A s, t \in Leaders : term[s] = term[t] => s = t

TermsProp ==
  [][\A s \in Changed :
       /\ term'[s] >= term[s]
       /\ role'[s] = "leader" => HasMessage(s)]_<<term, role>>

MajorityGoal == Leaders # {} /\ \E s \in Nodes : term[s] = 0
SuccessorGoal == Cardinality(Leaders) = 2

\* Two terms, in which s1 and s2 may stand.
Scope == role'["s3"] # "candidate" /\ \A s \in Nodes : term'[s] <= 2
====
