------------------------- MODULE MCTextbookSpanner -------------------------
(***************************************************************************)
(* Bounds for TextbookSpanner, and the faulty definitions that the         *)
(* MCTextbookSpannerBroken*.cfg substitute.                                *)
(***************************************************************************)
EXTENDS TextbookSpanner, TLC

CONSTANTS
  a, b, t1, t2,
  MaxTime,
  Script      \* for each transaction, the phase and the shards it begins with

WriterAndReader == t1 :> <<"preparing", {a}>> @@ t2 :> <<"reading", {a}>>
OnBothShards == t1 :> <<"preparing", {a, b}>> @@ t2 :> <<"reading", {a, b}>>
TwoWriters == t1 :> <<"preparing", {a, b}>> @@ t2 :> <<"preparing", {a}>>
Rivals == t1 :> <<"preparing", {a, b}>> @@ t2 :> <<"preparing", {a, b}>>
WriterAndReaders ==
  [t \in Transaction |-> WriterAndReader[IF t = t1 THEN t1 ELSE t2]]

Scripted ==
  \A t \in Transaction :
    phase[t] = "new" /\ phase'[t] # "new" =>
      <<phase'[t], shards'[t]>> = Script[t]

\* After MaxTime, time passes only for a commit that waits. A bound on `now'
\* would cut off that wait, and TerminationProp would hold for any protocol.
Bounded == now' > now /\ now' > MaxTime => Wait

(***************************************************************************)
(* Faulty definitions.                                                     *)
(***************************************************************************)
Always(x, y) == TRUE
AlwaysFree(s) == TRUE
OwnReading(clock) == Max({clock, 0})
IgnorePrepares(t) == {1}
NeverPassed(time, clock) == FALSE

\* The client waits for the timestamp, but the shards are told at once.
ChooseAndTell(t, clock) ==
  /\ phase[t] = "preparing" /\ HasAllReplies(t)
  /\ Enter(t, "waiting")
  /\ timestamp' = [timestamp EXCEPT
       ![t] = Max({Latest(clock)} \cup PrepareTimestamps(t))]
  /\ Tell(t, shards[t], "Commit", timestamp'[t])
  /\ UNCHANGED <<now, shards, replies, before, rows>>
=============================================================================
