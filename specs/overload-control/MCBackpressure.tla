--------------------------- MODULE MCBackpressure ---------------------------
(***************************************************************************)
(* Bounds for MCBackpressure*.cfg, and the faulty definitions that the     *)
(* Broken configurations substitute.                                       *)
(***************************************************************************)
EXTENDS Backpressure

CONSTANT MaxLife

FewLives == \A s \in Stage : credits[s].life <= MaxLife

\* For liveness: the sender's timeout is long enough for all replies. Then few
\* epochs are in use at a time, so their numbers can wrap around.
RenewLate(s) ==
    /\ s - 1 \in alive /\ credits[s].count = 0
    /\ down[s] = <<>> /\ up[s] = <<>>
    /\ ~ENABLED Grant(s, 1)
    /\ NewEpoch(s)
    /\ UNCHANGED <<alive, work, given, up, faults>>
Round(life) == (life % MaxLife) + 1

\* For random histories: any number of faults, and epochs that are reserved on
\* disk in blocks of a million.
Uncounted == UNCHANGED faults
EndOfBlock(life) == ((life + 999999) \div 1000000) * 1000000

----------------------------------------------------------------------------
\* Lost credits are never renewed.
RenewNever(s) == FALSE /\ UNCHANGED vars

\* Credits of an old epoch are accepted.
AnyEpoch(s, granted) == TRUE

\* The receiver does not write off the credits of the old epoch.
GreetOnce(s) ==
    /\ down[s] # <<>> /\ Head(down[s]).type = "Hello"
    /\ given' = [given EXCEPT ![s].life = Head(down[s]).life]
    /\ down' = [down EXCEPT ![s] = Tail(@)]
    /\ UNCHANGED <<alive, work, credits, up, faults>>

=============================================================================
