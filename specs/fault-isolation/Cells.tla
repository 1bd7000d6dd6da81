-------------------------------- MODULE Cells -------------------------------
(***************************************************************************)
(* Cells behind thin routers, and the migration of a tenant: copy, fence,  *)
(* switch (AWS, "Reducing the Scope of Impact with Cell-Based              *)
(* Architecture").  Each placement of a tenant has the next epoch.         *)
(*                                                                         *)
(* A tenant's data is the number of writes that it reflects.  All          *)
(* variables are durable or have been sent, so a crash is a stuttering     *)
(* step, and a step that never happens is a lost message or a cell that is *)
(* down.  Forward and Write read no variable of the controller or of       *)
(* another cell: that is the isolation.                                    *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Cell, Tenant, Router,
    Capacity,   \* the number of tenants that a cell may hold
    MaxEpoch, MaxWrite

VARIABLES
    route,      \* route[t]: the controller's cell and epoch for tenant t
    move,       \* move[t]: the placement of t that is in progress
    announced,  \* announced[t]: the routes that the controller has sent
    cached,     \* cached[r][t]: the route that router r uses
    reached,    \* reached[t]: the cells that a request of t was sent to
    replica     \* replica[c][t]: what the store of cell c has of t

controller == <<route, move>>
routing == <<announced, cached, reached>>
vars == <<route, move, announced, cached, reached, replica>>

None == "none"
NoRoute == [cell |-> None, epoch |-> 0]
NoMove == [from |-> None, to |-> None, epoch |-> 0]

\* The mark is the version at which the export began.
Empty(status, epoch) ==
  [status |-> status, epoch |-> epoch, version |-> 0, mark |-> 0]

IsRoute(x) == x.cell \in Cell \cup {None} /\ x.epoch \in 0..MaxEpoch

TypeOK ==
  \A t \in Tenant :
    /\ \A x \in {route[t]} \cup announced[t] : IsRoute(x)
    /\ \A r \in Router : cached[r][t] \in announced[t] \cup {NoRoute}
    /\ {move[t].from, move[t].to} \subseteq Cell \cup {None}
    /\ reached[t] \subseteq Cell
    /\ \A c \in Cell :
         /\ replica[c][t].status \in
              {"absent", "importing", "active", "exporting", "fenced"}
         /\ replica[c][t].mark <= replica[c][t].version

Init ==
  /\ route = [t \in Tenant |-> NoRoute]
  /\ move = [t \in Tenant |-> NoMove]
  /\ announced = [t \in Tenant |-> {}]
  /\ cached = [r \in Router |-> [t \in Tenant |-> NoRoute]]
  /\ reached = [t \in Tenant |-> {}]
  /\ replica = [c \in Cell |-> [t \in Tenant |-> Empty("absent", 0)]]

IsMoving(t) == move[t] # NoMove
IsMigrating(t) == move[t].from # None
IsSwitched(t) == IsMoving(t) /\ route[t].epoch = move[t].epoch
Source(t) == replica[move[t].from][t]
Target(t) == replica[move[t].to][t]

-----------------------------------------------------------------------------
\* The controller.

\* A migrating tenant counts in both cells.
Resident(c) == {t \in Tenant : c \in {route[t].cell, move[t].from, move[t].to}}

HasRoom(c) == Cardinality(Resident(c)) < Capacity

\* Onboards a new tenant, or begins to migrate one.
Place(t, c) ==
  /\ ~IsMoving(t) /\ route[t].epoch < MaxEpoch
  /\ c # route[t].cell /\ HasRoom(c)
  /\ move' = [move EXCEPT ![t] = [from |-> route[t].cell, to |-> c,
                                  epoch |-> route[t].epoch + 1]]
  /\ UNCHANGED <<route, routing, replica>>

SwitchRoute(t) ==
  /\ IsMoving(t) /\ ~IsSwitched(t)
  /\ Target(t).status = "active"
  /\ route' = [route EXCEPT ![t] = [cell |-> move[t].to,
                                    epoch |-> move[t].epoch]]
  /\ move' = IF IsMigrating(t) THEN move ELSE [move EXCEPT ![t] = NoMove]
  /\ UNCHANGED <<routing, replica>>

Finish(t) ==
  /\ IsSwitched(t) /\ Source(t).status = "absent"
  /\ move' = [move EXCEPT ![t] = NoMove]
  /\ UNCHANGED <<route, routing, replica>>

Announce(t) ==
  /\ route[t] # NoRoute
  /\ announced' = [announced EXCEPT ![t] = @ \cup {route[t]}]
  /\ UNCHANGED <<controller, cached, reached, replica>>

-----------------------------------------------------------------------------
\* A router.  Safety does not depend on how stale it is.

Learn(r, t, x) ==
  /\ x \in announced[t] /\ x.epoch > cached[r][t].epoch
  /\ cached' = [cached EXCEPT ![r][t] = x]
  /\ UNCHANGED <<controller, announced, reached, replica>>

Forward(r, t) ==
  /\ cached[r][t] # NoRoute
  /\ reached' = [reached EXCEPT ![t] = @ \cup {cached[r][t].cell}]
  /\ UNCHANGED <<controller, announced, cached, replica>>

-----------------------------------------------------------------------------
\* A cell's store.

Becomes(c, t, new) ==
  /\ replica' = [replica EXCEPT ![c][t] = new]
  /\ UNCHANGED <<controller, routing>>

Serves(c, t) == replica[c][t].status \in {"active", "exporting"}

Write(c, t) ==
  /\ c \in reached[t] /\ Serves(c, t)
  /\ replica[c][t].version < MaxWrite
  /\ Becomes(c, t, [replica[c][t] EXCEPT !.version = @ + 1])

\* A new tenant has nothing to import.
BeginImport(t) ==
  /\ IsMoving(t) /\ Target(t).epoch < move[t].epoch
  /\ Becomes(move[t].to, t,
             Empty(IF IsMigrating(t) THEN "importing" ELSE "active",
                   move[t].epoch))

IsImporting(t) == IsMigrating(t) /\ Target(t).status = "importing"

BeginExport(t) ==
  /\ IsImporting(t) /\ Source(t).status = "active"
  /\ Becomes(move[t].from, t, [Source(t) EXCEPT !.status = "exporting",
                                                !.mark = Source(t).version])

\* The versions that a batch may end with.
Exported(t) ==
  IF IsImporting(t) /\ Source(t).status \in {"exporting", "fenced"}
  THEN 1..Source(t).version ELSE {}

Copy(t, version) ==
  /\ version \in Exported(t) /\ version > Target(t).version
  /\ Becomes(move[t].to, t, [Target(t) EXCEPT !.version = version])

\* The tenant is served at least during the first pass, and waits for the rest.
Fence(t) ==
  /\ IsImporting(t) /\ Source(t).status = "exporting"
  /\ Target(t).version >= Source(t).mark
  /\ Becomes(move[t].from, t, [Source(t) EXCEPT !.status = "fenced"])

IsCaughtUp(t) == Target(t).version = Source(t).version

Activate(t) ==
  /\ IsImporting(t) /\ Source(t).status = "fenced" /\ IsCaughtUp(t)
  /\ Becomes(move[t].to, t, [Target(t) EXCEPT !.status = "active"])

\* The epoch stays, so that a delayed import is refused.
Drop(t) ==
  /\ IsSwitched(t) /\ Source(t).status = "fenced"
  /\ Becomes(move[t].from, t, Empty("absent", Source(t).epoch))

Next ==
  \E t \in Tenant :
    \/ \E c \in Cell : Place(t, c) \/ Write(c, t)
    \/ BeginImport(t) \/ BeginExport(t) \/ Fence(t) \/ Activate(t)
    \/ \E version \in Exported(t) : Copy(t, version)
    \/ SwitchRoute(t) \/ Drop(t) \/ Finish(t) \/ Announce(t)
    \/ \E r \in Router :
         Forward(r, t) \/ \E x \in announced[t] : Learn(r, t, x)

\* Neither the operator nor a tenant has to do anything.
Fairness ==
  \A t \in Tenant :
    /\ WF_vars(\/ BeginImport(t) \/ BeginExport(t) \/ Fence(t) \/ Activate(t)
               \/ \E version \in Exported(t) : Copy(t, version)
               \/ SwitchRoute(t) \/ Drop(t) \/ Finish(t) \/ Announce(t))
    /\ \A r \in Router : WF_vars(\E x \in announced[t] : Learn(r, t, x))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

-----------------------------------------------------------------------------
\* At most one cell serves a tenant.
OneCellPerTenantInv ==
  \A t \in Tenant : Cardinality({c \in Cell : Serves(c, t)}) <= 1

\* The cell that serves a tenant has all its writes.
TenantDataFollowsInv ==
  \A t \in Tenant, c, d \in Cell :
    Serves(c, t) => replica[c][t].version >= replica[d][t].version

\* No cell stores more tenants than its capacity, also during migrations.
CapacityInv ==
  \A c \in Cell :
    Cardinality({t \in Tenant : replica[c][t].status # "absent"}) <= Capacity

\* A migration ends, and every router then leads to the cell that serves.
MigrationEndsProp ==
  \A t \in Tenant :
    IsMoving(t) ~> /\ ~IsMoving(t)
                   /\ \E c \in Cell : route[t].cell = c /\ Serves(c, t)
                   /\ \A r \in Router : cached[r][t] = route[t]

\* A tenant's data is that of its latest complete replica.
Complete(t) ==
  {x \in {replica[c][t] : c \in Cell} : x.status \notin {"absent", "importing"}}

Writes(t) ==
  IF Complete(t) = {} THEN 0
  ELSE (CHOOSE x \in Complete(t) :
          \A y \in Complete(t) : y.epoch <= x.epoch).version

Logs == INSTANCE TenantLogs WITH writes <- [t \in Tenant |-> Writes(t)]
RefinesTenantLogs == Logs!Spec

=============================================================================
