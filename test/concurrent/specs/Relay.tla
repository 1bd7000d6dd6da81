---- MODULE Relay ----
\* The second count needs messages that were sent before the first one.
\* Disturb gives each state many successors that lead nowhere.
EXTENDS Naturals
VARIABLES count, noise, sent
Init == count = 0 /\ noise = 0 /\ sent = 0
Disturb == \E n \in 1..200 : noise' = 200 * noise + n /\ UNCHANGED <<count, sent>>
Send == count = 0 /\ sent' = sent + 1 /\ UNCHANGED <<count, noise>>
Count == sent >= 3 * count /\ count' = count + 1 /\ UNCHANGED <<noise, sent>>
Next == Disturb \/ Send \/ Count
Spec == Init /\ [][Next]_<<count, noise, sent>>
====
