------------------------------ MODULE Sessions ------------------------------
(***************************************************************************)
(* How client sessions expire (thesis, section 6.3). In Raft.tla they      *)
(* never do.                                                               *)
(*                                                                         *)
(* A server keeps at most SessionsMax sessions, and evicts the least       *)
(* recently used one. The table is a function of the log, so all servers   *)
(* evict alike. A late copy of an executed command must not open a new     *)
(* session. So the table remembers up to which index evicted sessions were *)
(* used (`ended`), and a command opens a session only if its client        *)
(* already knew that index (`opened`). This replaces the thesis's          *)
(* RegisterClient entry.                                                   *)
(*                                                                         *)
(* Not modelled: the log. Any submitted command may be applied at any      *)
(* time, and any number of times.                                          *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Server,
  Client,
  SessionsMax,
  Number,     \* the numbers of requests
  Saved,      \* the tables that snapshots may hold
  MaxIndex    \* no later entry is applied

ASSUME SessionsMax \in Nat \ {0}

VARIABLES
  table,      \* each server's applied index, sessions and `ended`
  opened,     \* the largest `ended` that each client has heard of
  commands,   \* every command ever submitted
  notices     \* every SessionExpired message ever sent

vars == <<table, opened, commands, notices>>

Larger(m, n) == IF m > n THEN m ELSE n

\* The number of a client's last command, and the index at which it was applied.
NoSession == [number |-> 0, used |-> 0]
Open(t) == {c \in Client : t.sessions[c] # NoSession}

Table ==
  [index : Nat, ended : Nat, sessions : [Client -> [number : Nat, used : Nat]]]

TypeOK ==
  /\ table \in [Server -> Table]
  /\ opened \in [Client -> Nat]
  /\ commands \subseteq [client : Client, number : Number, opened : Nat]
  /\ notices \subseteq [client : Client, opened : Nat]

Init ==
  /\ table = [s \in Server |->
       [index |-> 0, ended |-> 0, sessions |-> [c \in Client |-> NoSession]]]
  /\ opened = [c \in Client |-> 0]
  /\ commands = {}
  /\ notices = {}

(***************************************************************************)
(* Clients.                                                                *)
(***************************************************************************)
Submit(c, n) ==
  /\ \A r \in commands : r.client = c => r.number < n
  /\ commands' =
       commands \cup {[client |-> c, number |-> n, opened |-> opened[c]]}
  /\ UNCHANGED <<table, opened, notices>>

\* The client gives up its command. Its next one may open a session.
Reopen(c, m) ==
  /\ m.client = c
  /\ opened' = [opened EXCEPT ![c] = Larger(@, m.opened)]
  /\ UNCHANGED <<table, commands, notices>>

CrashClient(c) ==
  /\ opened' = [opened EXCEPT ![c] = 0]
  /\ UNCHANGED <<table, commands, notices>>

(***************************************************************************)
(* Servers.                                                                *)
(***************************************************************************)
MayOpen(t, r) == r.opened >= t.ended

Executes(t, r) ==
  IF r.client \in Open(t) THEN r.number > t.sessions[r.client].number
  ELSE MayOpen(t, r)

Evicted(t) ==
  LET oldest == CHOOSE c \in Open(t) :
        \A other \in Open(t) : t.sessions[c].used <= t.sessions[other].used
  IN  IF Cardinality(Open(t)) <= SessionsMax THEN t
      ELSE [t EXCEPT !.sessions[oldest] = NoSession,
                     !.ended = Larger(@, t.sessions[oldest].used)]

ApplyCommand(s, r) ==
  LET t == [table[s] EXCEPT !.index = @ + 1]
  IN  /\ t.index <= MaxIndex
      /\ table' = [table EXCEPT ![s] =
           IF ~Executes(t, r) THEN t
           ELSE Evicted([t EXCEPT !.sessions[r.client] =
                           [number |-> r.number, used |-> t.index]])]
      /\ UNCHANGED <<opened, commands, notices>>

ApplyNoOp(s) ==
  /\ table[s].index < MaxIndex
  /\ table' = [table EXCEPT ![s].index = @ + 1]
  /\ UNCHANGED <<opened, commands, notices>>

\* s tells c that a command of c has no session, and cannot open one.
Expire(s, c) ==
  /\ c \notin Open(table[s])
  /\ \E r \in commands : r.client = c /\ ~MayOpen(table[s], r)
  /\ notices' = notices \cup {[client |-> c, opened |-> table[s].ended]}
  /\ UNCHANGED <<table, opened, commands>>

\* s restarts from its snapshot, or installs the leader's.
Restore(s, t) ==
  /\ table' = [table EXCEPT ![s] = t]
  /\ UNCHANGED <<opened, commands, notices>>

Next ==
  \/ \E c \in Client :
       \/ \E n \in Number : Submit(c, n)
       \/ \E m \in notices : Reopen(c, m)
       \/ CrashClient(c)
  \/ \E s \in Server :
       \/ \E r \in commands : ApplyCommand(s, r)
       \/ ApplyNoOp(s)
       \/ \E c \in Client : Expire(s, c)
       \/ \E t \in Saved : Restore(s, t)

Spec == Init /\ [][Next]_vars

\* The table is bounded, and every open session was used after all evicted ones.
BoundedInv ==
  \A s \in Server :
    /\ Cardinality(Open(table[s])) <= SessionsMax
    /\ \A c \in Open(table[s]) :
         table[s].sessions[c].used \in table[s].ended + 1 .. table[s].index
=============================================================================
