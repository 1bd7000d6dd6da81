---------------------------- MODULE Backpressure ----------------------------
(***************************************************************************)
(* Credit-based flow control in a pipeline. Each stage grants its sender   *)
(* as many credits as it has free capacity, and a request costs one. So a  *)
(* slow stage slows those before it, up to the load shedder, and no stage  *)
(* has to refuse. Kung, Blackwell and Chapman, "Credit-Based Flow Control  *)
(* for ATM Networks", 1994.                                                *)
(*                                                                         *)
(* Crashes and broken connections lose credits. If they were never         *)
(* replaced the pipeline would stall, and if they were replaced twice a    *)
(* stage would overflow. So a sender without credits starts a new epoch,   *)
(* which voids all older credits.                                          *)
(*                                                                         *)
(* Links are FIFO and lossy. The load shedder is node 0, and always has a  *)
(* request.                                                                *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Last,      \* the stages behind the load shedder are 1..Last
    Room,      \* the capacity of a stage, in requests
    MaxFaults  \* a bound on crashes and lost messages

Stage == 1..Last

VARIABLES
    alive,    \* the nodes that are up
    work,     \* work[s]: the requests that stage s holds
    given,    \* given[s]: the credits that s granted and has not got back
    credits,  \* credits[s]: the credits for s that its sender, s - 1, holds
    down,     \* down[s]: the messages in flight from s - 1 to s
    up,       \* up[s]: the credits in flight from s to s - 1
    faults    \* the number of faults so far

vars == <<alive, work, given, credits, down, up, faults>>

\* `life' is the epoch.
Credits == [life : Nat, count : Nat]

TypeOK ==
    /\ alive \subseteq 0..Last
    /\ work \in [Stage -> Nat]
    /\ given \in [Stage -> Credits]
    /\ credits \in [Stage -> Credits]
    /\ down \in [Stage -> Seq([type : {"Work", "Hello"}, life : Nat])]
    /\ up \in [Stage -> Seq(Credits)]
    /\ faults \in 0..MaxFaults

None(life) == [life |-> life, count |-> 0]
Work == [type |-> "Work", life |-> 0]
Hello(life) == [type |-> "Hello", life |-> life]

Init ==
    /\ alive = 0..Last
    /\ work = [s \in Stage |-> 0]
    /\ given = [s \in Stage |-> None(0)]
    /\ credits = [s \in Stage |-> None(1)]
    /\ down = [s \in Stage |-> <<Hello(1)>>]
    /\ up = [s \in Stage |-> <<>>]
    /\ faults = 0

\* No epoch is used twice.
After(life) == life + 1

\* What a sender's disk says of its epoch: this one, or a later one.
Reserved(life) == life

\* A message to a node that is down is lost.
SendDown(s, m) ==
    down' = IF s \in alive THEN [down EXCEPT ![s] = Append(@, m)] ELSE down

NewEpoch(s) ==
    /\ credits' = [credits EXCEPT ![s] = None(After(@.life))]
    /\ SendDown(s, Hello(After(credits[s].life)))

----------------------------------------------------------------------------
(***************************************************************************)
(* The receiver, stage s.                                                  *)
(***************************************************************************)
\* The receiver learns of a new epoch, and writes off all older credits.
Greet(s) ==
    /\ down[s] # <<>> /\ Head(down[s]).type = "Hello"
    /\ given' = [given EXCEPT ![s] = None(Head(down[s]).life)]
    /\ down' = [down EXCEPT ![s] = Tail(@)]
    /\ UNCHANGED <<alive, work, credits, up, faults>>

\* It grants n credits. Its adaptive limit may keep it below its capacity.
Grant(s, n) ==
    /\ given[s].life > 0
    /\ work[s] + given[s].count + n <= Room
    /\ given' = [given EXCEPT ![s].count = @ + n]
    /\ up' = IF s - 1 \notin alive THEN up ELSE
        [up EXCEPT ![s] = Append(@, [life |-> given[s].life, count |-> n])]
    /\ UNCHANGED <<alive, work, credits, down, faults>>

\* After a crash, a request may come with a credit that the stage does not
\* know. It fits, because the crash has emptied the stage.
Take(s) ==
    /\ down[s] # <<>> /\ Head(down[s]).type = "Work"
    /\ work' = [work EXCEPT ![s] = @ + 1]
    /\ given' = [given EXCEPT ![s].count = IF @ > 0 THEN @ - 1 ELSE 0]
    /\ down' = [down EXCEPT ![s] = Tail(@)]
    /\ UNCHANGED <<alive, credits, up, faults>>

\* The last stage completes a request.
Finish ==
    /\ work[Last] > 0
    /\ work' = [work EXCEPT ![Last] = @ - 1]
    /\ UNCHANGED <<alive, given, credits, down, up, faults>>

----------------------------------------------------------------------------
(***************************************************************************)
(* The sender, node s - 1.                                                 *)
(***************************************************************************)
IsCurrent(s, granted) == granted.life = credits[s].life

\* Credits arrive. Those of another epoch are void.
Earn(s) ==
    /\ up[s] # <<>>
    /\ credits' = IF IsCurrent(s, Head(up[s]))
                  THEN [credits EXCEPT ![s].count = @ + Head(up[s]).count]
                  ELSE credits
    /\ up' = [up EXCEPT ![s] = Tail(@)]
    /\ UNCHANGED <<alive, work, given, down, faults>>

\* Sending a request costs a credit.
Spend(s) ==
    /\ credits[s].count > 0
    /\ s > 1 => work[s - 1] > 0
    /\ credits' = [credits EXCEPT ![s].count = @ - 1]
    /\ SendDown(s, Work)
    /\ work' = [t \in Stage |-> IF t = s - 1 THEN work[t] - 1 ELSE work[t]]
    /\ UNCHANGED <<alive, given, up, faults>>

\* The sender cannot tell lost credits from a full receiver, so it may renew
\* whenever it has none.
Renew(s) ==
    /\ s - 1 \in alive /\ credits[s].count = 0
    /\ NewEpoch(s)
    /\ UNCHANGED <<alive, work, given, up, faults>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Faults.                                                                 *)
(***************************************************************************)
Fault == faults < MaxFaults /\ faults' = faults + 1

Without(queue, i) ==
    SubSeq(queue, 1, i - 1) \o SubSeq(queue, i + 1, Len(queue))

LoseDown(s, i) ==
    /\ Fault
    /\ down' = [down EXCEPT ![s] = Without(@, i)]
    /\ UNCHANGED <<alive, work, given, credits, up>>

LoseUp(s, i) ==
    /\ Fault
    /\ up' = [up EXCEPT ![s] = Without(@, i)]
    /\ UNCHANGED <<alive, work, given, credits, down>>

\* Node n loses its requests, its credits and the messages sent to it.
Crash(n) ==
    /\ n \in alive /\ Fault
    /\ alive' = alive \ {n}
    /\ work' = [s \in Stage |-> IF s = n THEN 0 ELSE work[s]]
    /\ given' = [s \in Stage |-> IF s = n THEN None(0) ELSE given[s]]
    /\ down' = [s \in Stage |-> IF s = n THEN <<>> ELSE down[s]]
    /\ credits' = [s \in Stage |->
            IF s = n + 1 THEN None(Reserved(credits[s].life)) ELSE credits[s]]
    /\ up' = [s \in Stage |-> IF s = n + 1 THEN <<>> ELSE up[s]]

\* A node restarts with a new epoch.
Start(n) ==
    /\ n \notin alive
    /\ alive' = alive \cup {n}
    /\ IF n < Last THEN NewEpoch(n + 1) ELSE UNCHANGED <<credits, down>>
    /\ UNCHANGED <<work, given, up, faults>>

Next ==
    \/ \E s \in Stage :
        \/ Greet(s) \/ Take(s) \/ Earn(s) \/ Spend(s) \/ Renew(s)
        \/ \E n \in 1..Room : Grant(s, n)
        \/ \E i \in DOMAIN down[s] : LoseDown(s, i)
        \/ \E i \in DOMAIN up[s] : LoseUp(s, i)
    \/ Finish
    \/ \E n \in 0..Last : Crash(n) \/ Start(n)

Spec == Init /\ [][Next]_vars

Fairness ==
    /\ \A s \in Stage :
        /\ WF_vars(Greet(s)) /\ WF_vars(Grant(s, 1)) /\ WF_vars(Take(s))
        /\ WF_vars(Earn(s)) /\ WF_vars(Spend(s)) /\ WF_vars(Renew(s))
    /\ \A n \in 0..Last : WF_vars(Start(n))
    /\ WF_vars(Finish)

FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
\* A stage's requests and outstanding credits never exceed its capacity.
RoomInv == \A s \in Stage : work[s] + given[s].count <= Room

\* While both ends are in one epoch, the credits that are held, in flight or
\* returning with a request are at most those that were granted.
CreditConservationInv ==
    \A s \in Stage :
        LET life == given[s].life
            earned[i \in 0..Len(up[s])] ==
                IF i = 0 THEN 0 ELSE earned[i - 1]
                    + (IF up[s][i].life = life THEN up[s][i].count ELSE 0)
            spent == Len(SelectSeq(down[s], LAMBDA m : m.type = "Work"))
        IN  life = credits[s].life =>
                credits[s].count + earned[Len(up[s])] + spent <= given[s].count

\* After the last fault, requests keep reaching the last stage.
NoDeadlockOfStagesProp == []<>(work[Last] > 0)

=============================================================================
