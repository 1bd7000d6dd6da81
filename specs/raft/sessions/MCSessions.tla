----------------------------- MODULE MCSessions -----------------------------
(***************************************************************************)
(* Sessions on one server, with a history variable for the commands that   *)
(* it has executed, and a planted bug.                                     *)
(***************************************************************************)
EXTENDS Sessions, TLC

VARIABLE executed

HistoryInit == Init /\ executed = {}

HistoryNext ==
  /\ Next
  /\ executed' = executed \cup
       {r \in commands : \E s \in Server :
          table'[s].sessions[r.client] =
            [number |-> r.number, used |-> table[s].index + 1]}

HistorySpec == HistoryInit /\ [][HistoryNext]_<<vars, executed>>

Symmetry == Permutations(Client)

\* No command can be executed a second time, even after its session is evicted.
AtMostOnceInv == \A s \in Server : \A r \in executed : ~Executes(table[s], r)

\* A client that knows of the latest eviction can open a new session.
CanReopenInv ==
  \A s \in Server : \A r \in commands :
    r.client \notin Open(table[s]) /\ r.opened = table[s].ended
      => r \notin executed /\ Executes(table[s], r)

\* Any command of an unknown client opens a session.
AlwaysOpens(t, r) == TRUE
=============================================================================
