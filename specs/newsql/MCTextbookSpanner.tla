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

Scripted ==
  \A t \in Transaction :
    phase[t] = "new" /\ phase'[t] # "new" =>
      <<phase'[t], shards'[t]>> = Script[t]

Bounded == now <= MaxTime

(***************************************************************************)
(* Faulty definitions.                                                     *)
(***************************************************************************)
Always(x, y) == TRUE
AlwaysFree(s) == TRUE
OwnReading(clock) == Max({clock, 0})
IgnorePrepares(t) == {1}
=============================================================================
