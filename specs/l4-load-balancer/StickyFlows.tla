----------------------------- MODULE StickyFlows -----------------------------
(***************************************************************************)
(* What a client wants of a virtual IP: one backend handles all the data   *)
(* of a connection, and any backend will do.                               *)
(***************************************************************************)
CONSTANTS Flow, Backend

VARIABLE handled    \* the pairs <<flow, a backend that handled its data>>

Init == handled = {}

Bind(f, b) ==
    /\ \A other \in Backend : <<f, other>> \notin handled
    /\ handled' = handled \cup {<<f, b>>}

Next == \E f \in Flow, b \in Backend : Bind(f, b)

Spec == Init /\ [][Next]_handled

=============================================================================
