---- MODULE Designs ----
\* One correct counter and four broken ones. Each run keeps to one of them.
EXTENDS Naturals, Sequences, FiniteSets
VARIABLES design, begun, answers, total, result, answered

CountsCopies == "counts a second copy of a request"
RepliesLate == "answers with the total at the time of the reply"
Forgets == "loses the total in a crash"
RepliesEarly == "answers with the total before the call"

Init ==
  /\ design \in {"correct", CountsCopies, RepliesLate, Forgets, RepliesEarly}
  /\ begun = 0 /\ answers = <<>> /\ total = 0
  /\ result = <<>> /\ answered = {}

Call ==
  /\ begun < 3
  /\ begun' = begun + 1
  /\ result' = Append(result, 0)
  /\ UNCHANGED <<design, answers, total, answered>>

Count(call) ==
  /\ result[call] = 0 \/ (design = CountsCopies /\ total < 4)
  /\ total' = total + 1
  /\ result' = [result EXCEPT ![call] = total + 1]
  /\ UNCHANGED <<design, begun, answers, answered>>

Answer(call) ==
  /\ result[call] > 0 /\ call \notin answered
  /\ answers' =
       Append(answers, CASE design = RepliesLate -> total
                         [] design = RepliesEarly -> result[call] - 1
                         [] OTHER -> result[call])
  /\ answered' = answered \cup {call}
  /\ UNCHANGED <<design, begun, total, result>>

Crash ==
  /\ design = Forgets
  /\ total' = 0
  /\ UNCHANGED <<design, begun, answers, result, answered>>

Next == Call \/ Crash \/ \E call \in 1..begun : Count(call) \/ Answer(call)

IsHarmed ==
  Cardinality({answers[i] : i \in DOMAIN answers} \cap 1..begun) < Len(answers)

\* The search follows a run only while the learner's invariant holds.
Yours == INSTANCE Safety
Safe == Yours!Safe
IsAllowed == design = "correct" \/ Safe
AcceptsCorrectDesignInv == design = "correct" => Safe
RejectsBrokenDesignsInv == ~(Safe /\ IsHarmed)
====
