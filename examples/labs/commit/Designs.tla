---- MODULE Designs ----
\* One correct commit and four broken ones. Each run keeps to one of them.
VARIABLES design, status, answer, decision

Database == {"db1", "db2"}
OneVote == "commits after one vote"
InDoubt == "lets a prepared database abort after a timeout"
Early == "answers committed before the votes are in"
Impatient == "answers aborted after a timeout"

Init ==
  /\ design \in {"correct", OneVote, InDoubt, Early, Impatient}
  /\ status = [d \in Database |-> "working"]
  /\ answer = "none" /\ decision = "none"

Enter(d, new) ==
  /\ status' = [status EXCEPT ![d] = new]
  /\ UNCHANGED <<design, answer, decision>>

Prepare(d) == status[d] = "working" /\ Enter(d, "prepared")

Abort(d) ==
  /\ status[d] = "working" \/ (status[d] = "prepared" /\ design = InDoubt)
  /\ Enter(d, "aborted")

Decide(outcome) ==
  /\ decision = "none"
  /\ \/ outcome = "aborted"
     \/ \A d \in Database : status[d] = "prepared"
     \/ design = OneVote /\ \E d \in Database : status[d] = "prepared"
  /\ decision' = outcome
  /\ UNCHANGED <<design, status, answer>>

Learn(d) == status[d] = "prepared" /\ decision # "none" /\ Enter(d, decision)

Answer(outcome) ==
  /\ answer = "none"
  /\ \/ outcome = decision
     \/ outcome = "committed" /\ design = Early
     \/ outcome = "aborted" /\ design = Impatient
  /\ answer' = outcome
  /\ UNCHANGED <<design, status, decision>>

Next ==
  \/ \E d \in Database : Prepare(d) \/ Abort(d) \/ Learn(d)
  \/ \E outcome \in {"committed", "aborted"} :
       Decide(outcome) \/ Answer(outcome)

IsHarmed ==
  {"committed", "aborted"} \subseteq {status["db1"], status["db2"], answer}

\* The search follows a run only while the learner's invariant holds.
Yours == INSTANCE Safety
Safe == Yours!Safe
IsAllowed == design = "correct" \/ Safe
AcceptsCorrectDesignInv == design = "correct" => Safe
RejectsBrokenDesignsInv == ~(Safe /\ IsHarmed)
====
