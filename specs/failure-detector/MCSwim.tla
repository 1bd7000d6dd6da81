------------------------------- MODULE MCSwim -------------------------------
(***************************************************************************)
(* For the models in MCSwim*.cfg: symmetry, restrictions, and the bugs     *)
(* that MCSwimBroken*.cfg put in place of an action.                       *)
(***************************************************************************)
EXTENDS Swim, TLC

Symmetric == Permutations(Node)

Never(j) == FALSE

\* For liveness: from some moment on no probe of a live node fails.  So each
\* node has an incarnation left to refute the last suspicion.
SuspectInTheEnd(i, j) ==
    /\ IsMember(i)
    /\ i # j
    /\ view[i][j].status = "alive"
    /\ IsUp(j) => view[i][j].inc < MaxInc
    /\ Say(i, j, "suspect", view[i][j].inc)
    /\ UNCHANGED inc

----------------------------------------------------------------------------
\* An old `alive' brings back the dead.
HearAlive(i, j, news) ==
    /\ IsUp(i)
    /\ i # j
    /\ IsSaid(j, news)
    /\ \/ Newer(news, view[i][j])
       \/ news.status = "alive" /\ news.inc = view[i][j].inc
    /\ view' = [view EXCEPT ![i][j] = news]
    /\ UNCHANGED <<inc, told>>

\* A node answers with the same incarnation, and that changes nothing.
RefuteAsBefore(j) == UNCHANGED vars

\* A node that starts again does not know its last incarnation.
JoinAnew(j) ==
    /\ ~IsUp(j)
    /\ inc' = [inc EXCEPT ![j] = 1]
    /\ view' = [view EXCEPT ![j][j] = [status |-> "alive", inc |-> 1]]
    /\ UNCHANGED told

\* An observer raises the incarnation of a suspect that has answered.
HearAndRaise(i, j, news) ==
    /\ IsUp(i)
    /\ i # j
    /\ IsSaid(j, news)
    /\ \/ Newer(news, view[i][j]) /\ view' = [view EXCEPT ![i][j] = news]
       \/ /\ news.status = "alive"
          /\ view[i][j].status = "suspect"
          /\ view[i][j].inc < MaxInc
          /\ view' = [view EXCEPT ![i][j] =
                [status |-> "alive", inc |-> view[i][j].inc + 1]]
    /\ UNCHANGED <<inc, told>>

=============================================================================
