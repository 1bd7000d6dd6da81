------------------------------- MODULE MCSwim -------------------------------
(***************************************************************************)
(* For the models in MCSwim*.cfg: symmetry, restrictions, and the bugs     *)
(* that MCSwimBroken*.cfg put in place of an action.                       *)
(***************************************************************************)
EXTENDS Swim, TLC

Symmetric == Permutations(Node)

Never(j) == FALSE

\* The actions as they are before a configuration replaces them.
Original == INSTANCE Swim

\* For liveness: from some moment on no probe of a live node fails.  So each
\* node has an incarnation left to refute the last suspicion.
SuspectFinitelyOften(i, j) ==
    (IsUp(j) => view[i][j].inc < MaxInc) /\ Original!Suspect(i, j)

----------------------------------------------------------------------------
\* A stale `alive' overrides a newer `suspect' or `dead'.
HearStaleAlive(i, j, update) ==
    /\ IsUp(i)
    /\ i # j
    /\ IsGossiped(j, update)
    /\ \/ Newer(update, view[i][j])
       \/ update.status = "alive" /\ update.inc = view[i][j].inc
    /\ view' = [view EXCEPT ![i][j] = update]
    /\ UNCHANGED <<inc, told>>

\* A node answers with the same incarnation, and that changes nothing.
RefuteSameIncarnation(j) == UNCHANGED vars

\* A node that starts again does not know its last incarnation.
JoinWithoutIncarnation(j) ==
    /\ ~IsUp(j)
    /\ inc' = [inc EXCEPT ![j] = 1]
    /\ view' = [view EXCEPT ![j][j] = [status |-> "alive", inc |-> 1]]
    /\ UNCHANGED told

\* An observer raises the incarnation of a suspect that has answered.
HearAndRaise(i, j, update) ==
    /\ IsUp(i)
    /\ i # j
    /\ IsGossiped(j, update)
    /\ \/ Newer(update, view[i][j]) /\ view' = [view EXCEPT ![i][j] = update]
       \/ /\ update.status = "alive"
          /\ view[i][j].status = "suspect"
          /\ view[i][j].inc < MaxInc
          /\ view' = [view EXCEPT ![i][j] =
                [status |-> "alive", inc |-> view[i][j].inc + 1]]
    /\ UNCHANGED <<inc, told>>

\* A node that has refuted a suspicion, or restarted, is never suspected again.
SuspectOnce(i, j) == view[i][j].inc = 1 /\ Original!Suspect(i, j)

=============================================================================
