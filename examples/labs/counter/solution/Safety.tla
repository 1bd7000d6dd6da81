---- MODULE Safety ----
EXTENDS Naturals, Sequences, FiniteSets

VARIABLES
  begun,   \* how many calls have begun, at all clients together
  answers  \* the sequence of all answers, such as <<2, 1>>

Safe ==
  /\ \A i, j \in 1..Len(answers) : answers[i] = answers[j] => i = j
  /\ \A i \in 1..Len(answers) : answers[i] \in 1..begun
====
