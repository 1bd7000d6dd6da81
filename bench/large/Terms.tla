-------------------------------- MODULE Terms --------------------------------
(* Elections and one round of replication, over a bag that remembers every     *)
(* message: a delivered message stays in the bag, with the count 0. The model  *)
(* has SYMMETRY, and a VIEW that hides a counter. Many published               *)
(* specifications of Raft have this shape.                                     *)
EXTENDS Naturals, FiniteSets, TLC
CONSTANTS Node, Nobody, Rounds, MessagesMax
VARIABLES net, epoch, role, choice, backers, stored, copies, rounds
vars == <<net, epoch, role, choice, backers, stored, copies, rounds>>
Shown == <<net, epoch, role, choice, backers, stored, copies>>
Nodes == Permutations(Node)
IsMost(S) == 2 * Cardinality(S) > Cardinality(Node)

Init ==
  /\ net = <<>>
  /\ epoch = [n \in Node |-> 0]
  /\ role = [n \in Node |-> "idle"]
  /\ choice = [n \in Node |-> Nobody]
  /\ backers = [n \in Node |-> {}]
  /\ stored = [n \in Node |-> 0]
  /\ copies = [n \in Node |-> {}]
  /\ rounds = 0

Post(m) == m \notin DOMAIN net /\ net' = net @@ (m :> 1)
Spent(m) == [net EXCEPT ![m] = 0]
Answer(m, reply) == net' = Spent(m) @@ (reply :> 1)
Waits(m, kind) == net[m] = 1 /\ m.kind = kind /\ m.epoch <= epoch[m.to]

Stand(n) ==
  /\ rounds < Rounds
  /\ role[n] # "chief"
  /\ rounds' = rounds + 1
  /\ epoch' = [epoch EXCEPT ![n] = @ + 1]
  /\ role' = [role EXCEPT ![n] = "standing"]
  /\ choice' = [choice EXCEPT ![n] = n]
  /\ backers' = [backers EXCEPT ![n] = {n}]
  /\ LET asks == {[kind |-> "ask", epoch |-> epoch[n] + 1, has |-> stored[n],
                   from |-> n, to |-> o] : o \in Node \ {n}}
     IN net' = net @@ [m \in asks |-> 1]
  /\ UNCHANGED <<stored, copies>>

Notice(m) ==
  /\ m.epoch > epoch[m.to]
  /\ epoch' = [epoch EXCEPT ![m.to] = m.epoch]
  /\ role' = [role EXCEPT ![m.to] = "idle"]
  /\ choice' = [choice EXCEPT ![m.to] = Nobody]
  /\ UNCHANGED <<net, backers, stored, copies, rounds>>

Back(m) ==
  LET n == m.to
      yes == m.epoch = epoch[n] /\ m.has >= stored[n] /\ choice[n] = Nobody
  IN /\ Waits(m, "ask")
     /\ choice' = IF yes THEN [choice EXCEPT ![n] = m.from] ELSE choice
     /\ Answer(m, [kind |-> "say", epoch |-> epoch[n], yes |-> yes, from |-> n, to |-> m.from])
     /\ UNCHANGED <<epoch, role, backers, stored, copies, rounds>>

Tally(m) ==
  /\ Waits(m, "say")
  /\ m.epoch = epoch[m.to]
  /\ backers' = IF m.yes THEN [backers EXCEPT ![m.to] = @ \cup {m.from}] ELSE backers
  /\ net' = Spent(m)
  /\ UNCHANGED <<epoch, role, choice, stored, copies, rounds>>

Win(n) ==
  /\ role[n] = "standing"
  /\ IsMost(backers[n])
  /\ role' = [role EXCEPT ![n] = "chief"]
  /\ stored' = [stored EXCEPT ![n] = epoch[n]]
  /\ copies' = [copies EXCEPT ![n] = {n}]
  /\ UNCHANGED <<net, epoch, choice, backers, rounds>>

Offer(n, o) ==
  /\ role[n] = "chief"
  /\ o # n
  /\ Post([kind |-> "copy", epoch |-> epoch[n], safe |-> IsMost(copies[n]), from |-> n, to |-> o])
  /\ UNCHANGED <<epoch, role, choice, backers, stored, copies, rounds>>

Keep(m) ==
  LET n == m.to
      yes == m.epoch = epoch[n]
  IN /\ Waits(m, "copy")
     /\ stored' = IF yes THEN [stored EXCEPT ![n] = m.epoch] ELSE stored
     /\ Answer(m, [kind |-> "kept", epoch |-> epoch[n], yes |-> yes, safe |-> m.safe,
                   from |-> n, to |-> m.from])
     /\ UNCHANGED <<epoch, role, choice, backers, copies, rounds>>

Note(m) ==
  /\ Waits(m, "kept")
  /\ m.epoch = epoch[m.to]
  /\ copies' = IF m.yes THEN [copies EXCEPT ![m.to] = @ \cup {m.from}] ELSE copies
  /\ net' = Spent(m)
  /\ UNCHANGED <<epoch, role, choice, backers, stored, rounds>>

Next ==
  \/ \E n \in Node : Stand(n) \/ Win(n) \/ \E o \in Node : Offer(n, o)
  \/ \E m \in DOMAIN net : Notice(m) \/ Back(m) \/ Tally(m) \/ Keep(m) \/ Note(m)
Spec == Init /\ [][Next]_vars

Few == Cardinality(DOMAIN net) <= MessagesMax
OneChief == \A a, b \in Node : role[a] = "chief" /\ role[b] = "chief" /\ epoch[a] = epoch[b] => a = b
==============================================================================
