------------------------------ MODULE Incident ------------------------------
(***************************************************************************)
(* What the on-call engineer may rely on. A page starts when the alert     *)
(* condition holds, and repeats until an engineer who has received it      *)
(* acknowledges it. An incident can outlast its condition, but cannot      *)
(* begin without it.                                                       *)
(***************************************************************************)
VARIABLES
    reason,      \* whether the alert condition holds
    page         \* inactive, firing, received or acknowledged

vars == <<reason, page>>

Init ==
    /\ reason = FALSE
    /\ page = "quiet"

Change ==
    /\ reason' \in BOOLEAN
    /\ IF reason'
       THEN page' = IF page = "quiet" THEN "rings" ELSE page
       ELSE page' \in {page, "quiet"}

Read ==
    /\ page = "rings"
    /\ page' = "read"
    /\ UNCHANGED reason

Take ==
    /\ page = "read"
    /\ page' = "taken"
    /\ UNCHANGED reason

\* The pager that had received the page restarts.
Forget ==
    /\ page = "read"
    /\ page' = "rings"
    /\ UNCHANGED reason

Spec == Init /\ [][Change \/ Read \/ Take \/ Forget]_vars

=============================================================================
