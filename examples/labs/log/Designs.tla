---- MODULE Designs ----
\* One correct log and four broken ones. Each run keeps to one of them.
\* Each term has at most one entry, which is written as that term.
EXTENDS Naturals, Sequences
VARIABLES design, log, commit, term, leader

Server == {"s1", "s2", "s3"}
Alone == "commits an entry that only the leader has"
AnyLog == "elects a server that lacks a committed entry"
OldEntry == "commits an entry of an earlier term because two servers have it"
Unchecked == "stores an entry without comparing the entry before it"

Init ==
  /\ design \in {"correct", Alone, AnyLog, OldEntry, Unchecked}
  /\ log = [s \in Server |-> <<>>] /\ commit = [s \in Server |-> 0]
  /\ term = 0 /\ leader = "none"

LastTerm(s) == IF log[s] = <<>> THEN 0 ELSE log[s][Len(log[s])]

Elect(s, voter) ==
  /\ term < 4 /\ s # voter /\ s # leader
  /\ LastTerm(s) >= LastTerm(voter) \/ design = AnyLog
  /\ term' = term + 1 /\ leader' = s
  /\ UNCHANGED <<design, log, commit>>

Propose(s) ==
  /\ s = leader /\ LastTerm(s) < term /\ Len(log[s]) < 2
  /\ log' = [log EXCEPT ![s] = Append(log[s], term)]
  /\ UNCHANGED <<design, commit, term, leader>>

Copy(s, follower) ==
  /\ s = leader /\ Len(log[s]) >= Len(log[follower])
  /\ log' = [log EXCEPT ![follower] =
       IF design = Unchecked
       THEN log[follower] \o SubSeq(log[s], Len(log[follower]) + 1, Len(log[s]))
       ELSE log[s]]
  /\ UNCHANGED <<design, commit, term, leader>>

Has(s, t, i) == i <= Len(log[t]) /\ log[t][i] = log[s][i]

Commit(s) ==
  /\ s = leader /\ Len(log[s]) > commit[s]
  /\ design = Alone \/ \E t \in Server \ {s} : Has(s, t, Len(log[s]))
  /\ design = OldEntry \/ LastTerm(s) = term
  /\ commit' = [commit EXCEPT ![s] = Len(log[s])]
  /\ UNCHANGED <<design, log, term, leader>>

Learn(s, follower) ==
  /\ s = leader /\ commit[s] \in (commit[follower] + 1)..Len(log[s])
  /\ Has(s, follower, commit[s])
  /\ commit' = [commit EXCEPT ![follower] = commit[s]]
  /\ UNCHANGED <<design, log, term, leader>>

Next ==
  \E s \in Server :
    \/ Propose(s) \/ Commit(s)
    \/ \E t \in Server : Elect(s, t) \/ Copy(s, t) \/ Learn(s, t)

IsHarmed ==
  \E s, t \in Server :
    \E i \in 1..commit[s] : i <= commit[t] /\ log[s][i] # log[t][i]

\* The search follows a run only while the learner's invariant holds.
Yours == INSTANCE Safety
Safe == Yours!Safe
IsAllowed == design = "correct" \/ Safe
AcceptsCorrectDesignInv == design = "correct" => Safe
RejectsBrokenDesignsInv == ~(Safe /\ IsHarmed)
====
