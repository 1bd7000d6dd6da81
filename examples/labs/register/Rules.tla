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

\* All runs would be too many. The calls follow one of these scripts, and may
\* overlap. Two servers reply during each call, once for each request.
Read(c) == <<c, [type |-> "read"]>>
Write(c, value) == <<c, [type |-> "write", value |-> value]>>
Scripts ==
  << <<Write("alice", "x"), Read("bob"), Read("bob")>>,
     <<Write("alice", "x"), Write("bob", "y"), Read("alice"), Read("alice")>>,
     <<Write("bob", "y"), Write("alice", "x"), Read("bob")>> >>
Quorum == <<{"s1", "s2"}, {"s2", "s3"}, {"s1", "s3"}, {"s1", "s2"}>>

Follows(script) ==
  /\ Len(calls) <= Len(script)
  /\ \A i \in DOMAIN calls :
       /\ <<calls[i].client, calls[i].operation>> = script[i]
       /\ calls[i].status # "abandoned"
       /\ i > 2 /\ script[2][2].type = "write" => 1..2 \subseteq calls[i].after

Count(from, to) ==
  Cardinality({m \in messages : m.source = from /\ m.dest = to})

Scope ==
  /\ calls' # calls => \E k \in DOMAIN Scripts : Follows(Scripts[k])'
  /\ \A m \in Sent :
       m.source \in Server /\ m.dest \in Client =>
         /\ \E i \in OpenCallsOf(m.dest) : m.source \in Quorum[i]
         /\ Count(m.source, m.dest) < Count(m.dest, m.source)

IsDone(script) ==
  Cardinality(CallsWith("answered")) = Len(script) /\ Follows(script)
OneWriterGoal == IsDone(Scripts[1])
TwoWritersGoal == IsDone(Scripts[2])
====
