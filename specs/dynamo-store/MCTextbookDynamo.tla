-------------------------- MODULE MCTextbookDynamo --------------------------
(***************************************************************************)
(* Bounds for TextbookDynamo, and the faulty definitions that the          *)
(* MCTextbookDynamoBroken*.cfg substitute.                                 *)
(***************************************************************************)
EXTENDS TextbookDynamo, Sequences, TLC

CONSTANTS
  alice, bob,
  Script      \* for each client, its operations in order

PutAndGet == alice :> <<"put">> @@ bob :> <<"get">>
TwoPuts == alice :> <<"put">> @@ bob :> <<"put">>
PutGetPut == alice :> <<"put">> @@ bob :> <<"get", "put">>
TwoPutsAndGet == alice :> <<"put">> @@ bob :> <<"put", "get">>
PutAndTwoGets == alice :> <<"put">> @@ bob :> <<"get", "get">>

Scripted ==
  \A c \in Client : request'[c] # request[c] =>
    request'[c] <= Len(Script[c]) /\ Script[c][request'[c]] = phase'[c]

Symmetry == Permutations(Replica)

\* An operation begins only when no other is open.
OneAtATime == Cardinality({c \in Client : phase'[c] # "idle"}) <= 1

\* The view leaves out the messages that can no longer change anything.
MayCount(c, m) ==
  IsCurrent(c, m) /\ (phase[c] # "idle" \/ request[c] < Len(Script[c]))

IsNews(m) == \E v \in m.versions : ~Includes(versions[m.dest], v)

Matters(m) ==
  CASE m.type = "Reply" -> MayCount(m.dest, m)
    [] m.type = "Repair" -> IsNews(m)
    [] OTHER -> MayCount(m.source, m) \/ IsNews(m)

Relevant == <<versions, clients, history, {m \in messages : Matters(m)}>>

\* A configuration switches an action off by substituting one of these.
Never(node) == FALSE /\ UNCHANGED vars
Ignore(node, m) == FALSE /\ UNCHANGED vars

\* Expected to fail: a get includes all that its client has seen before.
DebugMonotonicReads ==
  phase[bob] = "idle" /\ context[bob][alice] > 0 => found[bob] # {}

(***************************************************************************)
(* Faulty definitions.                                                     *)
(***************************************************************************)
Always(c, m) == TRUE

\* Of two concurrent versions, Bob's wins, as if his wall clock were ahead.
KeepOne(all) ==
  {v \in all : \A other \in all \ {v} :
     \/ other.clock[bob] < v.clock[bob]
     \/ other.clock[bob] = v.clock[bob] /\ other.clock[alice] < v.clock[alice]}
=============================================================================
