---- MODULE Safety ----
EXTENDS Naturals, Sequences, FiniteSets

\* The set of finished calls. Each is a record, such as
\*   [type |-> "read", value |-> 1, start |-> 3, end |-> 4]
\* type is "read" or "write", and value is what was read or written.
\* start and end are the times at which the call began and was answered.
VARIABLE calls

Safe ==
  \A a, b \in calls :
    a.end < b.start /\ b.type = "read" => b.value >= a.value
====
