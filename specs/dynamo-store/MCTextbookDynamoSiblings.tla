---------------------- MODULE MCTextbookDynamoSiblings ----------------------
(***************************************************************************)
(* The guarantee of TextbookDynamo as its clients see it, without vector   *)
(* clocks. Each client puts at most once, and the value is its own name.   *)
(* No client gives up.                                                     *)
(***************************************************************************)
EXTENDS MCTextbookDynamo

VARIABLES
  read,     \* for each client: the values that its gets have returned
  knew,     \* for each value: those that its writer had read before the put
  written,  \* the values whose put has returned
  due       \* for each client: `written', when its latest get began

observed == <<read, knew, written, due>>

Begins(c, operation) == phase[c] = "idle" /\ phase'[c] = operation
Returns(c, operation) == phase[c] = operation /\ phase'[c] = "idle"
Result(c) == {v.value : v \in found[c]}

Observe ==
  /\ \A c \in Client : Begins(c, "put") => Put(c, c)
  /\ read' = [c \in Client |->
       IF Returns(c, "get") THEN read[c] \cup Result(c) ELSE read[c]]
  /\ knew' = [c \in Client |-> IF Begins(c, "put") THEN read[c] ELSE knew[c]]
  /\ written' = written \cup {c \in Client : Returns(c, "put")}
  /\ due' = [c \in Client |-> IF Begins(c, "get") THEN written ELSE due[c]]

ObservedSpec ==
  /\ Init /\ written = {}
  /\ read = [c \in Client |-> {}] /\ knew = read /\ due = read
  /\ [][Next /\ Observe]_<<vars, observed>>

\* A get returns every value whose put had returned when the get began, or one
\* whose writer had read that value.
NoLostPutProp ==
  [][\A c \in Client : Returns(c, "get") =>
       \A value \in due[c] :
         \E other \in Result(c) : other = value \/ value \in knew[other]]_vars

RelevantAndObserved == <<Relevant, observed>>

ReadAndReplace == alice :> <<"put", "get">> @@ bob :> <<"get", "put">>

\* A faulty definition: Bob's put counts as the later one, whatever he had read.
LastWriterWins(a, b) == a \in KeepOne({a, b})
=============================================================================
