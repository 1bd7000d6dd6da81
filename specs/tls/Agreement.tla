----------------------------- MODULE Agreement -----------------------------
(***************************************************************************)
(* What a handshake is for.  A client asks.  A server answers the client,  *)
(* and the client connects with a server that has answered it.  There is   *)
(* no attacker, and no two clients share a connection.                     *)
(*                                                                         *)
(* Clients and servers stand here for single handshakes.  An answer that   *)
(* never arrives is one that no client connects with.                      *)
(***************************************************************************)
CONSTANTS Client, Server

VARIABLES
    asked,        \* the clients that have begun
    answered,     \* pairs: the client, and a server that has answered it
    connected     \* pairs: the client, and the server it is connected with

vars == <<asked, answered, connected>>

Init == asked = {} /\ answered = {} /\ connected = {}

Ask(c) ==
    /\ c \notin asked
    /\ asked' = asked \cup {c}
    /\ UNCHANGED <<answered, connected>>

\* A server answers once.  A client may hear from several.
Answer(c, s) ==
    /\ c \in asked
    /\ \A pair \in answered : pair[2] # s
    /\ answered' = answered \cup {<<c, s>>}
    /\ UNCHANGED <<asked, connected>>

Connect(c, s) ==
    /\ <<c, s>> \in answered
    /\ \A pair \in connected : pair[1] # c
    /\ connected' = connected \cup {<<c, s>>}
    /\ UNCHANGED <<asked, answered>>

Next ==
    \E c \in Client : Ask(c) \/ \E s \in Server : Answer(c, s) \/ Connect(c, s)

Spec == Init /\ [][Next]_vars

============================================================================
