-------------------------- MODULE MCResultHistory ---------------------------
(***************************************************************************)
(* ReadConsistency, with a record of the results that clients receive. The *)
(* property reads neither a session token nor a read index.                *)
(*                                                                         *)
(* RefinesReadLevels cannot take its place: a result that is too old       *)
(* changes no token, so ReadLevels takes that step for a client that gives *)
(* up.                                                                     *)
(***************************************************************************)
EXTENDS MCReadConsistency

VARIABLES
    newest,  \* the newest result that any client has received
    own,     \* own[c]: the newest that c has received in its session
    due,     \* due[c]: the oldest result that its open operation may have
    tooOld   \* whether a client has received an older one
results == <<newest, own, due, tooOld>>

Oldest(c, kind) ==
    CASE kind = "write" -> newest + 1
      [] kind = "strong" -> newest
      [] kind = "session" -> own[c]
      [] OTHER -> 1

Ends(c) == due' = [due EXCEPT ![c] = 1]

RecordedNext ==
    \/ \E c \in Client :
        \/ \E kind \in Kind :
            /\ Invoke(c, kind)
            /\ due' = [due EXCEPT ![c] = Oldest(c, kind)]
            /\ UNCHANGED <<newest, own, tooOld>>
        \/ \E n \in Revision :
            /\ Return(c, n) /\ Ends(c)
            /\ newest' = Max(newest, n)
            /\ own' = [own EXCEPT ![c] = Max(@, n)]
            /\ tooOld' = (tooOld \/ n < due[c])
        \/ GiveUp(c) /\ Ends(c) /\ UNCHANGED <<newest, own, tooOld>>
        \/ /\ Forget(c) /\ Ends(c)
           /\ own' = [own EXCEPT ![c] = 1]
           /\ UNCHANGED <<newest, tooOld>>
    \/ Next /\ UNCHANGED <<clients, results>>

RecordedSpec ==
    /\ Init /\ newest = 1 /\ tooOld = FALSE
    /\ own = [c \in Client |-> 1] /\ due = own
    /\ [][RecordedNext]_<<vars, results>>

\* A write returns a new revision, and no read is older than its level allows.
NoResultTooOldInv == ~tooOld

-----------------------------------------------------------------------------
\* The token stays as it was after the first result of the session.
KeepFirst(old, n) == IF old = 0 THEN n ELSE old

=============================================================================
