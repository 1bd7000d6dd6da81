------------------------------- MODULE Colony -------------------------------
(* A cellular automaton, from every initial grid: few steps, each of which    *)
(* recomputes a whole function with recursive sums over sets of pairs.        *)
EXTENDS Integers, FiniteSets
CONSTANTS Rows, Columns, Birth, Survival
VARIABLE alive

Cell == (1 .. Rows) \X (1 .. Columns)

RECURSIVE SumOver(_, _)
SumOver(f, S) ==
  IF S = {} THEN 0
  ELSE LET e == CHOOSE e \in S : TRUE
       IN f[e] + SumOver(f, S \ {e})

\* Cells beyond the border count as empty.
weight[r \in 0 .. Rows + 1, c \in 0 .. Columns + 1] ==
  IF <<r, c>> \in Cell /\ alive[r, c] THEN 1 ELSE 0

Crowd(cell) ==
  LET offsets == {d \in {-1, 0, 1} \X {-1, 0, 1} : d # <<0, 0>>}
      around == {<<cell[1] + dr, cell[2] + dc>> : <<dr, dc>> \in offsets}
  IN SumOver(weight, around)

Init == alive \in [Cell -> BOOLEAN]
Next ==
  alive' = [cell \in Cell |-> IF alive[cell] THEN Crowd(cell) \in Survival
                                             ELSE Crowd(cell) \in Birth]
Spec == Init /\ [][Next]_alive

TypeOK == alive \in [Cell -> BOOLEAN]
Population == SumOver(weight, Cell) = Cardinality({c \in Cell : alive[c]})
=============================================================================
