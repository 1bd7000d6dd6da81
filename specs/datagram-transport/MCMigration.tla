----------------------------- MODULE MCMigration -----------------------------
(***************************************************************************)
(* Bounds for model checking Migration, and the bugs that the Broken       *)
(* configurations plant.                                                   *)
(***************************************************************************)
EXTENDS Migration

AnySize == 21..200

\* Reachable: the server follows the client.
DebugMigrated == served = {1}

\* The server believes the source address of the newest packet.
Unvalidated(p) ==
    IF \A number \in server.seen : number < p.number THEN p.path ELSE validated

\* The budget belongs to the connection, not to the path.
SharedBudget(p) ==
    [path |-> p.path, firstToken |-> server.tokens + 1,
     budget |-> Earned(p) + Factor * BytesOf({q \in packets :
                                                 q.number \in server.seen})]

\* The echo of any earlier challenge is accepted.
AnyToken(p) == server.candidate # None /\ p.token > 0

=============================================================================
