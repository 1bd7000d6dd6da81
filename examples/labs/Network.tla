---- MODULE Network ----
\* A message is a record with the fields type, source and dest, and any others.
\* Once sent, it stays in `messages`. So it may be received at any later time,
\* more than once, or never: that covers delay, duplication and loss.
EXTENDS Naturals, Sequences, FiniteSets

CONSTANT None  \* no value, like null
VARIABLE messages

\* An action has one of these two, or else UNCHANGED messages.
Send(m) == messages' = messages \cup {m}
SendAll(set) == messages' = messages \cup set
====
