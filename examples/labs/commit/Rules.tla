---- MODULE Rules ----
\* What Commit must satisfy, and which of its runs are searched.
EXTENDS NetworkRules
VARIABLES status, answer

Database == {"db1", "db2"}
Nodes == Database \cup {"coordinator"}
Changed ==
  {d \in Database : status'[d] # status[d]}
    \cup IF answer' = answer THEN {} ELSE {"coordinator"}
Final == {"committed", "aborted"}
Statuses == {status[d] : d \in Database}

Given == <<status, answer, messages>>
Start == status = [d \in Database |-> "working"] /\ answer = "none"

AgreementInv == ~(Final \subseteq Statuses \cup {answer})

FinalProp ==
  [][/\ answer' # answer => answer = "none" /\ answer' \in Final
     /\ \A d \in Database :
          status'[d] # status[d] =>
            /\ status[d] \notin Final
            /\ status'[d] \in Final \cup {"prepared"}
            /\ status'[d] # "aborted" => HasMessage(d)]_<<status, answer>>

CommitGoal == Statuses = {"committed"} /\ answer = "committed"
AbortGoal == Statuses = {"aborted"} /\ answer = "aborted"
UnansweredGoal == Statuses = {"committed"} /\ answer = "none"

Scope == TRUE
====
