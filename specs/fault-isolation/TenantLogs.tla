----------------------------- MODULE TenantLogs -----------------------------
(***************************************************************************)
(* A service as its tenants see it, without cells.  Each tenant has one    *)
(* sequence of writes.  A write extends it, and nothing else changes it.   *)
(***************************************************************************)
EXTENDS Naturals

CONSTANT Tenant

VARIABLE writes   \* writes[t]: the length of the sequence of tenant t

Init == writes = [t \in Tenant |-> 0]

Next == \E t \in Tenant : writes' = [writes EXCEPT ![t] = @ + 1]

Spec == Init /\ [][Next]_writes

=============================================================================
