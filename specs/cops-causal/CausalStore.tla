----------------------------- MODULE CausalStore ----------------------------
(***************************************************************************)
(* A causally consistent store, without shards, clocks or dependency       *)
(* metadata. A write comes after the writes that its session had seen. A   *)
(* data centre shows a write only together with those.                     *)
(*                                                                         *)
(* Versions are numbers that respect this order. Every data centre returns *)
(* the highest visible version of a key, which is the "+" in causal+.      *)
(***************************************************************************)
EXTENDS Naturals

CONSTANT Site

VARIABLES
    after,    \* after[v]: the writes that the author of write v had seen
    visible   \* visible[d]: the writes that data centre d has applied

vars == <<after, visible>>

Init == after = <<>> /\ visible = [d \in Site |-> {}]

Write(d, v) ==
  /\ DOMAIN after' = DOMAIN after \cup {v}
  /\ \A u \in DOMAIN after : after'[u] = after[u]
  /\ after'[v] \subseteq visible[d]
  /\ \A u \in after'[v] : u < v
  /\ visible' = [visible EXCEPT ![d] = @ \cup {v}]

Show(d, v) ==
  /\ after[v] \subseteq visible[d]
  /\ visible' = [visible EXCEPT ![d] = @ \cup {v}]
  /\ UNCHANGED after

Next ==
  \E d \in Site :
    \/ \E v \in DOMAIN after' \ DOMAIN after : Write(d, v)
    \/ \E v \in DOMAIN after : Show(d, v)

Spec == Init /\ [][Next]_vars

=============================================================================
