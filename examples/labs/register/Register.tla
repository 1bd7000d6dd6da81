---- MODULE Register ----
\* One server. Any copy may arrive at any time, also twice.
EXTENDS Naturals

\* A set of records. A field is read as in c.version.
Copy == [version : 1..2, writer : 1..2, value : {"x", "y"}]

VARIABLE copy  \* the newest copy that the server has seen

Init == copy = [version |-> 0, writer |-> 0, value |-> "none"]

\* The server replaces its copy by c.
Store(c) ==
  /\ UNCHANGED copy  \* Replace this line.

Next == \E c \in Copy : Store(c)
====
