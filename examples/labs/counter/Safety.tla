---- MODULE Safety ----
EXTENDS Naturals, Sequences, FiniteSets

VARIABLES
  begun,   \* how many calls have begun, at all clients together
  answers  \* the sequence of all answers, such as <<2, 1>>

Safe ==
  TRUE  \* Replace this line.
====
