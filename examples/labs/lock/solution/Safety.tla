---- MODULE Safety ----
EXTENDS Naturals, Sequences, FiniteSets

Client == {"alice", "bob", "carol"}

VARIABLE phase  \* phase[c]: "idle", "waiting" or "holding"

Safe ==
  \A a, b \in Client :
    phase[a] = "holding" /\ phase[b] = "holding" => a = b
====
