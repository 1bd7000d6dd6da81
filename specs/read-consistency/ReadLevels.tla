----------------------------- MODULE ReadLevels -----------------------------
(***************************************************************************)
(* The specification for clients. The store goes through one sequence of   *)
(* states, numbered by their revision. A read shows one of them, and its   *)
(* level says how early that one may be: strong not before any revision    *)
(* that a client had seen when the read began (linearizable); session not  *)
(* before any revision that this client has seen; any any revision (a      *)
(* consistent prefix).                                                     *)
(***************************************************************************)
EXTENDS Naturals

CONSTANT Client

VARIABLES
    revision,  \* the revision of the last committed write
    latest,    \* the highest revision that any client has seen
    token,     \* token[c]: the highest revision that c has seen in its session
    open,      \* open[c]: the level of its read, "write", or "none"
    floor      \* floor[c]: the value of `latest' when the operation began

vars == <<revision, latest, token, open, floor>>

Kind == {"write", "strong", "session", "any"}
Max(m, n) == IF m > n THEN m ELSE n

Init ==
    /\ revision = 1 /\ latest = 0
    /\ token = [c \in Client |-> 0]
    /\ open = [c \in Client |-> "none"]
    /\ floor = [c \in Client |-> 0]

Commit == revision' = revision + 1 /\ UNCHANGED <<latest, token, open, floor>>

Invoke(c, kind) ==
    /\ open[c] = "none"
    /\ open' = [open EXCEPT ![c] = kind]
    /\ floor' = [floor EXCEPT ![c] = latest]
    /\ UNCHANGED <<revision, latest, token>>

End(c) ==
    /\ open' = [open EXCEPT ![c] = "none"]
    /\ floor' = [floor EXCEPT ![c] = 0]
    /\ UNCHANGED revision

Least(c) ==
    CASE open[c] = "write" -> floor[c] + 1
      [] open[c] = "strong" -> floor[c]
      [] open[c] = "session" -> token[c]
      [] OTHER -> 1

Return(c, n) ==
    /\ open[c] # "none"
    /\ n >= Least(c)
    /\ latest' = Max(latest, n)
    /\ token' = [token EXCEPT ![c] = Max(@, n)]
    /\ End(c)

GiveUp(c) == End(c) /\ UNCHANGED <<latest, token>>

\* A client crashes, and its session ends.
Forget(c) == End(c) /\ token' = [token EXCEPT ![c] = 0] /\ UNCHANGED latest

Next ==
    \/ Commit
    \/ \E c \in Client :
        \/ \E kind \in Kind : Invoke(c, kind)
        \/ \E n \in 1..revision : Return(c, n)
        \/ GiveUp(c) \/ Forget(c)

Spec == Init /\ [][Next]_vars

=============================================================================
