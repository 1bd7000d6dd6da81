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
IsLocalStep(changed) == Cardinality(changed \cup {m.source : m \in Sent}) <= 1
====
