---- MODULE Rules ----
\* What Register must satisfy, and which of its runs are searched.
EXTENDS CallRules

Server == {"s1", "s2", "s3"}
Nodes == Client \cup Server
Changed == Callers

Given == <<calls, messages>>
Start == calls = <<>>

CallsInv == AnswersFollowMessages

Apply(value, operation) ==
  IF operation.type = "read" THEN [value |-> value, result |-> value]
  ELSE [value |-> operation.value, result |-> None]
LinearizableProp == [][IsLinearizable(None, Apply)']_calls

\* All runs would be too many. The calls follow one of these scripts. Two
\* servers reply during each call, once for each request.
Read(c) == <<c, [type |-> "read"]>>
Write(c, value) == <<c, [type |-> "write", value |-> value]>>
Scripts ==
  << <<Write("alice", "x"), Read("bob"), Read("bob")>>,
     <<Write("alice", "x"), Write("bob", "y"), Read("alice"), Read("alice")>>,
     <<Write("bob", "y"), Write("alice", "x"), Read("bob")>>,
     <<Write("alice", "x"), Write("alice", "y"), Read("bob")>> >>
\* For each call of a script, those that are answered before it begins.
After ==
  << <<{}, {}, {}>>, <<{}, {}, 1..2, 1..2>>,
     <<{}, {1}, 1..2>>, <<{}, {1}, 1..2>> >>
Quorum == <<{"s1", "s2"}, {"s2", "s3"}, {"s1", "s3"}, {"s1", "s2"}>>

Follows(k) ==
  /\ Len(calls) <= Len(Scripts[k])
  /\ \A i \in DOMAIN calls :
       /\ <<calls[i].client, calls[i].operation>> = Scripts[k][i]
       /\ calls[i].status # "abandoned"
       /\ After[k][i] \subseteq calls[i].after

Count(from, to) ==
  Cardinality({m \in messages : m.source = from /\ m.dest = to})

Scope ==
  /\ calls' # calls => \E k \in DOMAIN Scripts : Follows(k)'
  /\ \A m \in Sent :
       m.source \in Server /\ m.dest \in Client =>
         /\ \E i \in OpenCallsOf(m.dest) : m.source \in Quorum[i]
         /\ Count(m.source, m.dest) < Count(m.dest, m.source)

IsDone(k) == Cardinality(CallsWith("answered")) = Len(Scripts[k]) /\ Follows(k)
OneWriterGoal == IsDone(1)
TwoWritersGoal == IsDone(2)
====
