----------------------------- MODULE Replication -----------------------------
(***************************************************************************)
(* Viewstamped Replication (Liskov and Cowling, 2012) without messages.    *)
(* A crash is a stuttering step, so a recovery must be a step of Follow.   *)
(* An entry is <<client, number>>: operations and results are left out.    *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS Replica, Client
ASSUME Replica = 0..(Cardinality(Replica) - 1)

VARIABLES
  view,       \* each replica's view
  lastNormal, \* the latest view whose log it has adopted
  log,        \* its log
  logged,     \* its client table
  commit,     \* the number of entries that it has executed
  answered,   \* the number of each client's calls that have returned
  votes,      \* what replicas had when they joined a view
  started     \* of each started view: its first length, its primary's log,
              \* and how much of that each replica has held
vars == <<view, lastNormal, log, logged, commit, answered, votes, started>>

Quorum == {Q \in SUBSET Replica : 2 * Cardinality(Q) > Cardinality(Replica)}
Primary(v) == v % Cardinality(Replica)
Range(f) == {f[x] : x \in DOMAIN f}
Max(S) == CHOOSE x \in S : \A y \in S : x >= y
IsPrefix(a, b) == Len(a) <= Len(b) /\ a = SubSeq(b, 1, Len(a))

Table(l) == [c \in {e[1] : e \in Range(l)} |->
               Max({e[2] : e \in {f \in Range(l) : f[1] = c}})]

NewView(r, l) == [first |-> Len(l), log |-> l,
                  held |-> [q \in Replica |-> IF q = r THEN Len(l) ELSE 0]]

\* The entries that a quorum has held in one view.
Chosen(s) == SubSeq(s.log, 1, Max({n \in Range(s.held) :
               \E Q \in Quorum : \A q \in Q : s.held[q] >= n}))

Init ==
  /\ view = [r \in Replica |-> 0] /\ lastNormal = view /\ commit = view
  /\ log = [r \in Replica |-> <<>>] /\ logged = log
  /\ answered = [c \in Client |-> 0]
  /\ votes = {}
  /\ started = [v \in {0} |-> NewView(0, <<>>)]

Adopt(r, v, l) ==
  /\ view' = [view EXCEPT ![r] = v]
  /\ lastNormal' = [lastNormal EXCEPT ![r] = v]
  /\ log' = [log EXCEPT ![r] = l]
  /\ logged' = [logged EXCEPT ![r] = Table(l)]
  /\ UNCHANGED <<commit, answered, votes>>

Request(r, c, n) ==
  /\ r = Primary(view[r]) /\ lastNormal[r] = view[r]
  /\ c \in DOMAIN logged[r] => n > logged[r][c]
  /\ Adopt(r, view[r], Append(log[r], <<c, n>>))
  /\ started' = [started EXCEPT ![view[r]].log = log'[r],
                                ![view[r]].held[r] = Len(log'[r])]

\* A backup takes the first n entries of the primary of view v.
Follow(r, v, n) ==
  /\ v >= view[r]
  /\ r # Primary(v)
  /\ n >= started[v].first
  /\ lastNormal[r] = v => n > Len(log[r])
  /\ Adopt(r, v, SubSeq(started[v].log, 1, n))
  /\ started' = [started EXCEPT ![v].held[r] = n]

\* The number may fall, because a replica that recovers executes again.
Commit(r, n) ==
  /\ n > commit[r] =>
       \E s \in Range(started) : IsPrefix(SubSeq(log[r], 1, n), Chosen(s))
  /\ commit' = [commit EXCEPT ![r] = n]
  /\ UNCHANGED <<view, lastNormal, log, logged, answered, votes, started>>

Reply(c) ==
  /\ \E s \in Range(started) : <<c, answered[c] + 1>> \in Range(Chosen(s))
  /\ answered' = [answered EXCEPT ![c] = @ + 1]
  /\ UNCHANGED <<view, lastNormal, log, logged, commit, votes, started>>

Join(r, v) ==
  /\ v > view[r]
  /\ view' = [view EXCEPT ![r] = v]
  /\ votes' = votes \cup {[source |-> r, view |-> v,
                           lastNormal |-> lastNormal[r], log |-> log[r]]}
  /\ UNCHANGED <<lastNormal, log, logged, commit, answered, started>>

\* The replicas that joined the same view with a log that is no more recent.
Supporters(best) == {x.source : x \in {y \in votes :
  /\ y.view = best.view
  /\ \/ y.lastNormal < best.lastNormal
     \/ y.lastNormal = best.lastNormal /\ Len(y.log) <= Len(best.log)}}

StartView(r, best) ==
  /\ r = Primary(view[r]) /\ view[r] \notin DOMAIN started
  /\ best.view = view[r]
  /\ Supporters(best) \in Quorum
  /\ Adopt(r, view[r], best.log)
  /\ started' = [v \in DOMAIN started \cup {view[r]} |->
                   IF v = view[r] THEN NewView(r, best.log) ELSE started[v]]

Next ==
  \/ \E c \in Client : Reply(c)
  \/ \E r \in Replica :
       \/ \E c \in Client : \E n \in 1..(answered[c] + 1) : Request(r, c, n)
       \/ \E v \in DOMAIN started :
            \E n \in 0..Len(started[v].log) : Follow(r, v, n)
       \/ \E n \in 0..Len(log[r]) : Commit(r, n)
       \/ \E v \in 1..(Max(Range(view)) + 1) : Join(r, v)
       \/ \E best \in votes : StartView(r, best)

Spec == Init /\ [][Next]_vars

\* Entries that were chosen in a view are in the log of every later view.
DurableInv == \A v, w \in DOMAIN started :
  v < w => IsPrefix(Chosen(started[v]), started[w].log)
==============================================================================
