--------------------------- MODULE FirstComeLock ---------------------------
(***************************************************************************)
(* A lock that is given in the order of timestamps.  One process at a time *)
(* is inside, and the next one is the one with the earliest request.  A    *)
(* request that is made while a process is inside has a later timestamp    *)
(* than the one of that process.  So the timestamps of the holders, one    *)
(* after the other, only grow: they are fencing tokens.                    *)
(***************************************************************************)
CONSTANTS
    Ticket,           \* a process with the time of its request
    IsBefore(_, _)    \* a total order of the tickets

VARIABLES
    asked,   \* the tickets of the waiting processes and the holder
    inside   \* the ticket of the holder, if there is one

vars == <<asked, inside>>

Init == asked = {} /\ inside = {}

Ask(ticket) ==
    /\ \A other \in inside : IsBefore(other, ticket)
    /\ asked' = asked \cup {ticket}
    /\ UNCHANGED inside

Enter(ticket) ==
    /\ ticket \in asked
    /\ inside = {}
    /\ \A other \in asked \ {ticket} : IsBefore(ticket, other)
    /\ inside' = {ticket}
    /\ UNCHANGED asked

\* A request may be withdrawn before it is granted.
Leave(ticket) ==
    /\ ticket \in asked
    /\ asked' = asked \ {ticket}
    /\ inside' = inside \ {ticket}

Next ==
    \/ \E ticket \in Ticket : Ask(ticket)
    \/ \E ticket \in asked : Enter(ticket) \/ Leave(ticket)

Spec == Init /\ [][Next]_vars

============================================================================
