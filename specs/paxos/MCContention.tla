--------------------------- MODULE MCContention ----------------------------
(***************************************************************************)
(* For the models in MCContention*.cfg: a view that makes the endless duel *)
(* finite, and the bugs that the ...Broken*.cfg substitute for a           *)
(* definition.                                                             *)
(***************************************************************************)
EXTENDS Contention, Integers

\* Only the differences between rounds matter.
Relative(record) == [record EXCEPT !.round = @ - promised.round]

RelativeRounds ==
    <<[p \in Proposer |-> Relative(proposer[p])], Relative(promised), timer,
      [p \in Proposer |-> IF message[p] = NoMessage THEN NoMessage
                          ELSE [message[p] EXCEPT !.ballot = Relative(@)]]>>

\* After a timeout, a refused proposer waits again.
RetriesOnlyAfterCall(own) == own.phase = "preparing" /\ own.cause = "call"

============================================================================
