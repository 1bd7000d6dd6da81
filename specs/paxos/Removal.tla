------------------------------ MODULE Removal ------------------------------
(***************************************************************************)
(* Garbage collection of one empty register, which CasPaxos leaves out.    *)
(* Rystsov, "CASPaxos", 2018, section 3.1, solves it in another way.       *)
(*                                                                         *)
(* An acceptor keeps a cell for each register that is in use, and one      *)
(* watermark for all others.  It may drop the cell of an empty register    *)
(* once no acceptor can report an older state.                             *)
(*                                                                         *)
(* Not modelled: proposers and values.  Any ballot may be proposed at any  *)
(* time.  The empty state needs no mark here, since the argument is the    *)
(* same for every ballot.                                                  *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    Acceptor,
    MaxBallot

Ballot == 1..MaxBallot

VARIABLES
    promised,    \* promised[a]: the promise in a's cell; 0 without a cell
    accepted,    \* accepted[a]: the ballot of the state in a's cell, or 0
    watermark,   \* watermark[a]: the highest ballot of any cell that a dropped
    lost,        \* the acceptors that have lost their disks
    reported,    \* <<a, b>>: a has reported that it holds nothing older than b
    announced    \* the ballots whose cells may be dropped

vars == <<promised, accepted, watermark, lost, reported, announced>>

TypeOK ==
    /\ promised \in [Acceptor -> 0..MaxBallot]
    /\ accepted \in [Acceptor -> 0..MaxBallot]
    /\ watermark \in [Acceptor -> 0..MaxBallot]
    /\ lost \subseteq Acceptor
    /\ \A report \in reported : report[1] \in Acceptor /\ report[2] \in Ballot
    /\ announced \subseteq Ballot

Init ==
    /\ promised = [a \in Acceptor |-> 0]
    /\ accepted = [a \in Acceptor |-> 0]
    /\ watermark = [a \in Acceptor |-> 0]
    /\ lost = {}
    /\ reported = {}
    /\ announced = {}

HasCell(a) == promised[a] # 0

\* Without a cell, the watermark stands for the promise.
EffectivePromise(a) == IF HasCell(a) THEN promised[a] ELSE watermark[a]

----------------------------------------------------------------------------
Promise(a, b) ==
    /\ a \notin lost
    /\ EffectivePromise(a) < b
    /\ promised' = [promised EXCEPT ![a] = b]
    /\ UNCHANGED <<accepted, watermark, lost, reported, announced>>

\* A late copy of the proposal that was dropped makes no new cell.
Accept(a, b) ==
    /\ a \notin lost
    /\ EffectivePromise(a) <= b /\ accepted[a] < b /\ watermark[a] # b
    /\ promised' = [promised EXCEPT ![a] = b]
    /\ accepted' = [accepted EXCEPT ![a] = b]
    /\ UNCHANGED <<watermark, lost, reported, announced>>

\* The messages Accepted and Absent.
Report(a, b) ==
    /\ <<a, b>> \notin reported
    /\ accepted[a] = b \/ (~HasCell(a) /\ b < watermark[a])
    /\ reported' = reported \cup {<<a, b>>}
    /\ UNCHANGED <<promised, accepted, watermark, lost, announced>>

\* The message Remove.  A quorum is not enough.
Announce(b) ==
    /\ b \notin announced
    /\ \A a \in Acceptor : <<a, b>> \in reported
    /\ announced' = announced \cup {b}
    /\ UNCHANGED <<promised, accepted, watermark, lost, reported>>

Remove(a, b) ==
    /\ b \in announced
    /\ promised[a] = b /\ accepted[a] = b
    /\ promised' = [promised EXCEPT ![a] = 0]
    /\ accepted' = [accepted EXCEPT ![a] = 0]
    /\ watermark' = [watermark EXCEPT ![a] = IF @ < b THEN b ELSE @]
    /\ UNCHANGED <<lost, reported, announced>>

\* The acceptor has dropped the cell of another register.  It may apply that
\* ballot to this register later, or never.
RaiseWatermark(a, b) ==
    /\ a \notin lost
    /\ watermark[a] < b
    /\ watermark' = [watermark EXCEPT ![a] = b]
    /\ UNCHANGED <<promised, accepted, lost, reported, announced>>

\* The acceptor takes no step afterwards.
LoseDisk(a) ==
    /\ a \notin lost
    /\ lost' = lost \cup {a}
    /\ promised' = [promised EXCEPT ![a] = 0]
    /\ accepted' = [accepted EXCEPT ![a] = 0]
    /\ watermark' = [watermark EXCEPT ![a] = 0]
    /\ UNCHANGED <<reported, announced>>

Next ==
    \/ \E a \in Acceptor, b \in Ballot :
        \/ Promise(a, b) \/ Accept(a, b) \/ Report(a, b)
        \/ Remove(a, b) \/ RaiseWatermark(a, b)
    \/ \E b \in Ballot : Announce(b)
    \/ \E a \in Acceptor : LoseDisk(a)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* Once a cell may be dropped, no acceptor ever holds an older state.
NoResurrectionInv ==
    \A b \in announced, a \in Acceptor : accepted[a] = 0 \/ b <= accepted[a]

\* An acceptor with a disk never revokes a promise.
PromiseKeptProp ==
    [][\A a \in Acceptor \ lost' :
        EffectivePromise(a) <= EffectivePromise(a)']_vars

============================================================================
