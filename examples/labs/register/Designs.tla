---- MODULE Designs ----
\* One correct register and three broken ones. Each run keeps to one of them.
\* A value is its own version, and a read takes one step.
EXTENDS Naturals, FiniteSets
VARIABLES design, calls, copy, written, since, clock

Server == {"s1", "s2", "s3"}
OneCopy == "answers a write that only one server has"
Overwrites == "lets a late message replace a newer value"
NoWriteBack == "answers a read with a value that only one server has"

Init ==
  /\ design \in {"correct", OneCopy, Overwrites, NoWriteBack}
  /\ calls = {} /\ copy = [s \in Server |-> 0]
  /\ written = 0 /\ since = 0 /\ clock = 0

Max(a, b) == IF a > b THEN a ELSE b
Finish(type, value, start, end) ==
  /\ calls' = calls \cup
       {[type |-> type, value |-> value, start |-> start, end |-> end]}
  /\ clock' = end

BeginWrite(value) ==
  /\ since = 0 /\ value = written + 1
  /\ written' = value /\ since' = clock + 1 /\ clock' = clock + 1
  /\ UNCHANGED <<design, calls, copy>>

Store(s, value) ==
  /\ value > copy[s] \/ design = Overwrites
  /\ copy' = [copy EXCEPT ![s] = value]
  /\ UNCHANGED <<design, calls, written, since, clock>>

EndWrite ==
  /\ since > 0
  /\ Cardinality({s \in Server : copy[s] = written})
       >= IF design = OneCopy THEN 1 ELSE 2
  /\ Finish("write", written, since, clock + 1)
  /\ since' = 0
  /\ UNCHANGED <<design, copy, written>>

Read(s, t) ==
  LET value == Max(copy[s], copy[t])
  IN  /\ s # t /\ Cardinality({c \in calls : c.type = "read"}) < 2
      /\ Finish("read", value, clock + 1, clock + 2)
      /\ copy' = IF design = NoWriteBack THEN copy
                 ELSE [copy EXCEPT ![s] = value, ![t] = value]
      /\ UNCHANGED <<design, written, since>>

Next ==
  \/ \E value \in 1..2 : BeginWrite(value)
  \/ \E s \in Server, value \in 1..written : Store(s, value)
  \/ EndWrite
  \/ \E s, t \in Server : Read(s, t)

IsHarmed ==
  \E a, b \in calls : a.end < b.start /\ b.type = "read" /\ b.value < a.value

\* The search follows a run only while the learner's invariant holds.
Yours == INSTANCE Safety
Safe == Yours!Safe
IsAllowed == design = "correct" \/ Safe
AcceptsCorrectDesignInv == design = "correct" => Safe
RejectsBrokenDesignsInv == ~(Safe /\ IsHarmed)
====
