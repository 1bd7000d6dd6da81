---- MODULE Rules ----
\* What Counter must satisfy, and which of its runs are searched.
EXTENDS CallRules

Nodes == Client \cup {"server"}
Changed == Callers

Given == <<calls, messages>>
Start == calls = <<>>

CallsInv ==
  /\ \A i \in DOMAIN calls : ToString(calls[i].operation) = ToString("add")
  /\ AnswersFollowMessages

Add(total, operation) == [value |-> total + 1, result |-> total + 1]
ExactlyOnceProp == [][IsLinearizable(0, Add)']_calls

AnsweredAt(c) == {i \in CallsWith("answered") : calls[i].client = c}

AnsweredGoal == Cardinality(AnsweredAt("alice")) = 2 /\ AnsweredAt("bob") # {}
CrashGoal ==
  \E i \in CallsWith("abandoned") : \E j \in AnsweredAt(calls[i].client) : i < j

Scope == Len(calls') <= 3
====
