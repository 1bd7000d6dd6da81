---- MODULE Designs ----
\* One correct election and three broken ones. Each run keeps to one of them.
EXTENDS Naturals
VARIABLES design, term, role, votes

Server == {"s1", "s2", "s3"}
Twice == "lets a follower vote twice in a term"
OldVote == "counts a vote of an earlier term"
Stays == "lets a leader keep its role in a later term"

Init ==
  /\ design \in {"correct", Twice, OldVote, Stays}
  /\ term = [s \in Server |-> 0]
  /\ role = [s \in Server |-> "follower"]
  /\ votes = {}

Become(s, new, t) ==
  /\ role' = [role EXCEPT ![s] = new]
  /\ term' = [term EXCEPT ![s] = t]
  /\ UNCHANGED design

Suspect(s) ==
  term[s] < 2 /\ Become(s, "candidate", term[s] + 1) /\ UNCHANGED votes

Vote(s, candidate) ==
  /\ role[candidate] = "candidate"
  /\ \/ term[candidate] > term[s]
     \/ design = Twice /\ role[s] = "follower" /\ term[candidate] = term[s]
  /\ Become(s, IF design = Stays THEN role[s] ELSE "follower", term[candidate])
  /\ votes' = votes \cup {[for |-> candidate, term |-> term[candidate]]}

Win(s) ==
  /\ role[s] = "candidate"
  /\ \E v \in votes : v.for = s /\ (v.term = term[s] \/ design = OldVote)
  /\ Become(s, "leader", term[s])
  /\ UNCHANGED votes

Next == \E s \in Server : Suspect(s) \/ Win(s) \/ \E t \in Server : Vote(s, t)

IsHarmed ==
  \E s, t \in Server :
    s # t /\ term[s] = term[t] /\ {role[s], role[t]} = {"leader"}

\* The search follows a run only while the learner's invariant holds.
Yours == INSTANCE Safety
Safe == Yours!Safe
IsAllowed == design = "correct" \/ Safe
AcceptsCorrectDesignInv == design = "correct" => Safe
RejectsBrokenDesignsInv == ~(Safe /\ IsHarmed)
====
