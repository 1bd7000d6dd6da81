------------------------------- MODULE Maglev -------------------------------
(***************************************************************************)
(* Maglev hashing (Eisenbud et al., NSDI 2016, section 3.4).  Backends are *)
(* numbers.  Each visits the slots in its own order, given by an offset    *)
(* and a skip, and they take turns to claim their next free slot.          *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANT Slots      \* the size of the table, a prime

Slot == 1..Slots

Least(S) == CHOOSE x \in S : \A y \in S : x <= y

\* The element of S with n smaller ones.
Nth(S, n) == CHOOSE x \in S : Cardinality({y \in S : y < x}) = n

Visit(order, i) == ((order.offset + i * order.skip) % Slots) + 1

RECURSIVE Fill(_, _, _, _)
Fill(table, filled, active, orders) ==
    IF filled = Slots THEN table
    ELSE LET b == Nth(active, filled % Cardinality(active))
             i == Least({j \in 0..(Slots - 1) :
                            table[Visit(orders[b], j)] = 0})
         IN Fill([table EXCEPT ![Visit(orders[b], i)] = b],
                 filled + 1, active, orders)

Populate(active, orders) == Fill([s \in Slot |-> 0], 0, active, orders)

\* Only these backends have slots, and their shares differ by at most one.
IsBalanced(table, active) ==
    LET Share(b) == Cardinality({s \in Slot : table[s] = b})
    IN /\ \A s \in Slot : table[s] \in active
       /\ \A a, b \in active : Share(a) <= Share(b) + 1

=============================================================================
