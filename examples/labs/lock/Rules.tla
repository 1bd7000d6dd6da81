---- MODULE Rules ----
\* What LockServer must satisfy, and which of its runs are searched.
EXTENDS NetworkRules
VARIABLE phase

Client == {"alice", "bob", "carol"}
Nodes == Client \cup {"server"}
Changed == {c \in Client : phase'[c] # phase[c]}
Phases == <<"idle", "waiting", "holding", "done">>

Given == <<phase, messages>>
Start == phase = [c \in Client |-> "idle"]

MutualExclusionInv == Cardinality({c \in Client : phase[c] = "holding"}) <= 1

PhasesProp ==
  [][\A c \in Changed :
       /\ \E i \in 1..3 : phase[c] = Phases[i] /\ phase'[c] = Phases[i + 1]
       /\ phase'[c] = "holding" => HasMessage(c)]_phase

AllServedGoal == \A c \in Client : phase[c] = "done"

Scope == TRUE
====
