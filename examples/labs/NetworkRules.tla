---- MODULE NetworkRules ----
\* What the checks of all modules with messages share.
EXTENDS Network, TLC

Sent == messages' \ messages

HasMessage(node) == \E m \in messages : m.dest = node

AreAddressed(nodes) ==
  \A m \in messages :
    /\ {"type", "source", "dest"} \subseteq DOMAIN m
    /\ {m.source, m.dest} \subseteq nodes

\* `changed` has the nodes whose given variables change in this step.
Actors(changed) == changed \cup {m.source : m \in Sent}
IsLocalStep(changed) == Cardinality(Actors(changed)) <= 1

\* The variable f, with another value at every node but one. A step that reads
\* only its own node's values is also a step when the others are replaced.
Masked(f, node, other) == [n \in DOMAIN f |-> IF n = node THEN f[n] ELSE other]
====
