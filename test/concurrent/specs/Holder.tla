---- MODULE Holder ----
\* A lock that only its holder releases, and a count of its uses.
EXTENDS Naturals, Sequences
VARIABLES holder, uses, batches
Init == holder = "None" /\ uses = 0 /\ batches = <<>>
Take(c) == holder = "None" /\ holder' = c /\ UNCHANGED <<uses, batches>>
Free(c) == holder = c /\ holder' = "None" /\ UNCHANGED <<uses, batches>>
Use == uses' = uses + 1 /\ batches' = <<{uses}>> /\ UNCHANGED holder
Next == Use \/ \E c \in {"c1", "c2", "c3"} : Take(c) \/ Free(c)
Spec == Init /\ [][Next]_<<holder, uses, batches>>
====
