----------------------- MODULE TextbookPrimaryBackup ------------------------
(***************************************************************************)
(* Primary-backup replication of a log, with one failover. Alsberg and     *)
(* Day, "A Principle for Resilient Sharing of Distributed Resources", ICSE *)
(* 1976.                                                                   *)
(*                                                                         *)
(* The primary orders the writes, and ships its log to the backups. It     *)
(* acknowledges a write when every backup has it. An operator may promote  *)
(* any backup, whether or not the primary has really failed. That begins   *)
(* epoch 2, in which the old primary has no part.                          *)
(*                                                                         *)
(* A message may arrive late, twice or never. All variables are on disk,   *)
(* so a crashed server is only a slow one. Left out: reads, further        *)
(* failovers, and replacing a backup, without which one failed backup      *)
(* blocks all writes.                                                      *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Server,
  Founder,    \* the primary of epoch 1
  Client,
  Value       \* each is written by one call at most, and so names that call

VARIABLES
  role,       \* role[s]: whether server s takes itself for the primary
  epoch,      \* epoch[s]: the latest epoch that s knows
  log,        \* log[s]: the writes that s has, oldest first
  held,       \* held[s][b]: how many writes of primary s backup b has confirmed
  messages    \* every message ever sent

vars == <<role, epoch, log, held, messages>>

Entry == [client : Client, value : Value]

TypeOK ==
  /\ role \in [Server -> {"primary", "backup"}]
  /\ epoch \in [Server -> {1, 2}]
  /\ log \in [Server -> Seq(Entry)]
  /\ held \in [Server -> [Server -> Nat]]

Init ==
  /\ role = [s \in Server |-> IF s = Founder THEN "primary" ELSE "backup"]
  /\ epoch = [s \in Server |-> 1]
  /\ log = [s \in Server |-> << >>]
  /\ held = [s \in Server |-> [b \in Server |-> 0]]
  /\ messages = {}

Backups(s) == Server \ {Founder, s}

Message(type, source, dest, body) ==
  [type |-> type, source |-> source, dest |-> dest, body |-> body]
Send(type, source, dest, body) ==
  messages' = messages \cup {Message(type, source, dest, body)}
Gets(s, m, type) == m.dest = s /\ m.type = type

-----------------------------------------------------------------------------
\* A client does not know the primary, so it asks every server.
Write(c, value) ==
  /\ messages' = messages \cup {Message("Write", c, s, value) : s \in Server}
  /\ UNCHANGED <<role, epoch, log, held>>

\* The primary takes a repeated write only once.
Accept(s, m) ==
  /\ Gets(s, m, "Write") /\ role[s] = "primary"
  /\ \A n \in 1 .. Len(log[s]) : log[s][n].value # m.body
  /\ log' = [log EXCEPT
       ![s] = Append(@, [client |-> m.source, value |-> m.body])]
  /\ UNCHANGED <<role, epoch, held, messages>>

\* The message has the whole log. A real one has only what the backup lacks.
Ship(s, b) ==
  /\ role[s] = "primary" /\ b \in Backups(s)
  /\ Send("Log", s, b, [epoch |-> epoch[s], log |-> log[s]])
  /\ UNCHANGED <<role, epoch, log, held>>

\* Fencing: a server ignores the primary of an earlier epoch. The log of a later
\* epoch replaces its own, even if that is longer.
IsNewer(s, body) ==
  \/ body.epoch > epoch[s]
  \/ body.epoch = epoch[s] /\ Len(body.log) > Len(log[s])

Replicate(s, m) ==
  /\ Gets(s, m, "Log") /\ IsNewer(s, m.body)
  /\ epoch' = [epoch EXCEPT ![s] = m.body.epoch]
  /\ log' = [log EXCEPT ![s] = m.body.log]
  /\ UNCHANGED <<role, held, messages>>

\* A backup answers the primary of its own epoch, and no other.
Confirm(s, m) ==
  /\ Gets(s, m, "Log") /\ m.body.epoch = epoch[s]
  /\ Send("Have", s, m.source, Len(log[s]))
  /\ UNCHANGED <<role, epoch, log, held>>

Count(s, m) ==
  /\ Gets(s, m, "Have") /\ m.body > held[s][m.source]
  /\ held' = [held EXCEPT ![s][m.source] = m.body]
  /\ UNCHANGED <<role, epoch, log, messages>>

\* Synchronous replication. With TRUE in its place, it is asynchronous.
IsReplicated(s, n) == \A b \in Backups(s) : held[s][b] >= n

\* The answer to the n-th write is the log up to that write.
Acknowledge(s, n) ==
  /\ role[s] = "primary"
  /\ IsReplicated(s, n)
  /\ Send("Written", s, log[s][n].client, SubSeq(log[s], 1, n))
  /\ UNCHANGED <<role, epoch, log, held>>

\* The operator promotes one backup, once. The old primary is not told.
Promote(s) ==
  /\ s # Founder /\ \A t \in Server : epoch[t] = 1
  /\ role' = [role EXCEPT ![s] = "primary"]
  /\ epoch' = [epoch EXCEPT ![s] = 2]
  /\ UNCHANGED <<log, held, messages>>

\* What the servers do by themselves.
Work ==
  \E s \in Server :
    \/ \E b \in Server : Ship(s, b)
    \/ \E n \in 1 .. Len(log[s]) : Acknowledge(s, n)
    \/ \E m \in messages :
         Accept(s, m) \/ Replicate(s, m) \/ Confirm(s, m) \/ Count(s, m)

Next ==
  \/ \E c \in Client, value \in Value : Write(c, value)
  \/ \E s \in Server : Promote(s)
  \/ Work

Spec == Init /\ [][Next]_vars

\* WF, weak fairness: an action that stays enabled is eventually taken. Each
\* of these can happen only finitely often, so one condition covers them all.
FairSpec == Spec /\ WF_vars(Work)

-----------------------------------------------------------------------------
IsPrefix(a, b) == Len(a) <= Len(b) /\ a = SubSeq(b, 1, Len(a))
Bodies(type) == {m.body : m \in {sent \in messages : sent.type = type}}

\* A promoted primary has every acknowledged write, in the same place.
NoAckedLossInv ==
  \A s \in Server \ {Founder}, answer \in Bodies("Written") :
    role[s] = "primary" => IsPrefix(answer, log[s])

\* No split brain: all answers, from either primary, are prefixes of one log.
OneHistoryInv ==
  \A a, b \in Bodies("Written") : IsPrefix(a, b) \/ IsPrefix(b, a)

\* A backup's log is a prefix of the log of its epoch's primary.
FollowsInv ==
  \A s, b \in Server :
    role[s] = "primary" /\ epoch[b] = epoch[s] => IsPrefix(log[b], log[s])

\* A backup really has the writes that a primary has counted for it, unless it
\* has moved on to a later epoch.
HeldInv ==
  \A s, b \in Server :
    role[s] = "primary" /\ epoch[b] <= epoch[s] =>
      /\ held[s][b] <= Len(log[s])
      /\ IsPrefix(SubSeq(log[s], 1, held[s][b]), log[b])

\* A write that its client repeats is applied only once.
OnceInv ==
  \A s \in Server : \A i, j \in 1 .. Len(log[s]) :
    log[s][i] = log[s][j] => i = j

\* Every write leads to (~>) its acknowledgement, with or without a failover.
AnsweredProp ==
  \A value \in Value :
    value \in Bodies("Write")
      ~> \E answer \in Bodies("Written") : answer[Len(answer)].value = value
=============================================================================
