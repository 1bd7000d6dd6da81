--------------------------- MODULE FirstComeLock ---------------------------
(***************************************************************************)
(* A lock that is given in the order of timestamps.  One process at a time *)
(* holds it, and the next one is the one with the earliest request.  A     *)
(* request that is made while a process holds it has a later timestamp     *)
(* than the one of that process.  So the timestamps of the holders, one    *)
(* after the other, only grow: they are fencing tokens.                    *)
(***************************************************************************)
CONSTANTS
    Ticket,           \* a process with the time of its request
    IsBefore(_, _)    \* a total order of the tickets

VARIABLES
    requested,  \* the tickets of the waiting processes and the holder
    holder      \* the ticket of the holder, if there is one

vars == <<requested, holder>>

Init == requested = {} /\ holder = {}

Request(ticket) ==
    /\ \A other \in holder : IsBefore(other, ticket)
    /\ requested' = requested \cup {ticket}
    /\ UNCHANGED holder

Enter(ticket) ==
    /\ ticket \in requested
    /\ holder = {}
    /\ \A other \in requested \ {ticket} : IsBefore(ticket, other)
    /\ holder' = {ticket}
    /\ UNCHANGED requested

\* A request may be withdrawn before it is granted.
Leave(ticket) ==
    /\ ticket \in requested
    /\ requested' = requested \ {ticket}
    /\ holder' = holder \ {ticket}

Next ==
    \/ \E ticket \in Ticket : Request(ticket)
    \/ \E ticket \in requested : Enter(ticket) \/ Leave(ticket)

Spec == Init /\ [][Next]_vars

============================================================================
