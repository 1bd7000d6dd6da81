---- MODULE Log ----
EXTENDS Network
CONSTANT Operation

Server == {"s1", "s2", "s3"}

VARIABLES
  term, role, votedFor,  \* as in the election
  log,    \* log[s]: a sequence of records with the fields term and operation
  commit  \* commit[s]: how many of them s knows to be committed

Init ==
  /\ term = [s \in Server |-> 0]
  /\ role = [s \in Server |-> "follower"]
  /\ votedFor = [s \in Server |-> None]
  /\ log = [s \in Server |-> <<>>]
  /\ commit = [s \in Server |-> 0]
  /\ messages = {}

Enter(s, t, new, vote) ==
  /\ term' = [term EXCEPT ![s] = t]
  /\ role' = [role EXCEPT ![s] = new]
  /\ votedFor' = [votedFor EXCEPT ![s] = vote]

LastTerm(s) == IF log[s] = <<>> THEN 0 ELSE log[s][Len(log[s])].term

Suspect(s) ==
  /\ Enter(s, term[s] + 1, "candidate", s)
  /\ SendAll({[type |-> "Request", source |-> s, dest |-> other,
               term |-> term[s] + 1, lastTerm |-> LastTerm(s),
               length |-> Len(log[s])] : other \in Server \ {s}})
  /\ UNCHANGED <<log, commit>>

\* The election restriction: no vote for a log that is behind the voter's.
IsUpToDate(m) ==
  \/ m.lastTerm > LastTerm(m.dest)
  \/ m.lastTerm = LastTerm(m.dest) /\ m.length >= Len(log[m.dest])

OnRequest(m) ==
  /\ m.type = "Request" /\ m.term > term[m.dest]
  /\ IF IsUpToDate(m)
     THEN /\ Enter(m.dest, m.term, "follower", m.source)
          /\ Send([type |-> "Vote", source |-> m.dest, dest |-> m.source,
                   term |-> m.term])
     ELSE Enter(m.dest, m.term, "follower", None) /\ UNCHANGED messages
  /\ UNCHANGED <<log, commit>>

OnVote(m) ==
  /\ m.type = "Vote" /\ role[m.dest] = "candidate" /\ m.term = term[m.dest]
  /\ Enter(m.dest, m.term, "leader", m.dest)
  /\ UNCHANGED <<log, commit, messages>>

Propose(s, operation) ==
  /\ role[s] = "leader"
  /\ log' = [log EXCEPT
       ![s] = Append(log[s], [term |-> term[s], operation |-> operation])]
  /\ UNCHANGED <<term, role, votedFor, commit, messages>>

\* The leader sends its whole log. Raft sends only the end that differs.
Replicate(s) ==
  /\ role[s] = "leader"
  /\ SendAll({[type |-> "Append", source |-> s, dest |-> other,
               term |-> term[s], log |-> log[s], commit |-> commit[s]]
                : other \in Server \ {s}})
  /\ UNCHANGED <<term, role, votedFor, log, commit>>

\* A late message brings nothing new, and must not shorten the log.
OnAppend(m) ==
  LET s == m.dest
      isKnown == Len(m.log) <= Len(log[s])
                   /\ m.log = SubSeq(log[s], 1, Len(m.log))
  IN  /\ m.type = "Append" /\ m.term >= term[s]
      /\ Enter(s, m.term, "follower",
               IF m.term = term[s] THEN votedFor[s] ELSE None)
      /\ log' = IF isKnown THEN log ELSE [log EXCEPT ![s] = m.log]
      /\ commit' = IF m.commit <= commit[s] THEN commit
                   ELSE [commit EXCEPT ![s] = m.commit]
      /\ Send([type |-> "Appended", source |-> s, dest |-> m.source,
               term |-> m.term, length |-> Len(m.log)])

\* Two copies commit an entry only if it is of the leader's own term (figure 8).
OnAppended(m) ==
  /\ m.type = "Appended" /\ role[m.dest] = "leader" /\ m.term = term[m.dest]
  /\ m.length > commit[m.dest]
  /\ log[m.dest][m.length].term = m.term
  /\ commit' = [commit EXCEPT ![m.dest] = m.length]
  /\ UNCHANGED <<term, role, votedFor, log, messages>>

Next ==
  \/ \E s \in Server :
       \/ Suspect(s) \/ Replicate(s)
       \/ \E operation \in Operation : Propose(s, operation)
  \/ \E m \in messages :
       OnRequest(m) \/ OnVote(m) \/ OnAppend(m) \/ OnAppended(m)
====
