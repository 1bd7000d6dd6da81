----------------------- MODULE TextbookTwoPhaseCommit -----------------------
(***************************************************************************)
(* Two-phase commit of one transaction, after Gray and Lamport, "Consensus *)
(* on Transaction Commit", ACM TODS 31(1), 2006, section 3.                *)
(*                                                                         *)
(* `messages' holds every message ever sent. Each can be received at any   *)
(* time, any number of times, or never: the network may delay, duplicate,  *)
(* reorder and lose it. `phase' and `decision' are on disk. So a crashed   *)
(* node is only a slow one, except that the coordinator forgets its votes. *)
(*                                                                         *)
(* Left out: resending, acknowledgements, and asking for the decision. A   *)
(* crash between writing and sending counts as a lost message, and one     *)
(* lost Commit blocks its participant for ever.                            *)
(***************************************************************************)
CONSTANTS
    RM,         \* the participants ("resource managers")
    TM          \* the coordinator ("transaction manager")

VARIABLES
    phase,      \* phase[rm]: how far participant rm has got
    decision,   \* the coordinator's decision
    votes,      \* whose yes the coordinator has counted, until it decides
    messages    \* every message ever sent

vars == <<phase, decision, votes, messages>>

TypeOK ==
    /\ phase \in [RM -> {"working", "prepared", "committed", "aborted"}]
    /\ decision \in {"none", "committed", "aborted"}
    /\ votes \subseteq RM
    /\ messages \subseteq
        [type : {"Yes"}, source : RM, dest : {TM}] \cup
        [type : {"Commit", "Abort"}, source : {TM}, dest : RM]

Init ==
    /\ phase = [rm \in RM |-> "working"]
    /\ decision = "none"
    /\ votes = {}
    /\ messages = {}

Message(type, source, dest) == [type |-> type, source |-> source, dest |-> dest]

ToAll(type) == {Message(type, TM, rm) : rm \in RM}

----------------------------------------------------------------------------
\* Phase 1. A participant makes its work durable, and votes yes. It thereby
\* promises to commit if it is told to. The coordinator sends no request to
\* prepare: the application asks each participant.
Prepare(rm) ==
    /\ phase[rm] = "working"
    /\ phase' = [phase EXCEPT ![rm] = "prepared"]
    /\ messages' = messages \cup {Message("Yes", rm, TM)}
    /\ UNCHANGED <<decision, votes>>

\* A participant may abort by itself, but only until it has voted. It sends
\* nothing: a vote that never arrives is as good as a no.
Refuse(rm) ==
    /\ phase[rm] = "working"
    /\ phase' = [phase EXCEPT ![rm] = "aborted"]
    /\ UNCHANGED <<decision, votes, messages>>

\* The coordinator receives a yes. A decision clears `votes' and ends the
\* counting only to keep the states few: no property depends on that.
CountVote(rm) ==
    /\ decision = "none"
    /\ Message("Yes", rm, TM) \in messages
    /\ votes' = votes \cup {rm}
    /\ UNCHANGED <<phase, decision, messages>>

\* Phase 2. The coordinator commits only if every participant has voted yes.
DecideCommit ==
    /\ decision = "none"
    /\ votes = RM
    /\ decision' = "committed"
    /\ votes' = {}
    /\ messages' = messages \cup ToAll("Commit")
    /\ UNCHANGED phase

\* Until it has decided, the coordinator may abort, as it does on a timeout.
DecideAbort ==
    /\ decision = "none"
    /\ decision' = "aborted"
    /\ votes' = {}
    /\ messages' = messages \cup ToAll("Abort")
    /\ UNCHANGED phase

\* A participant obeys the decision. One that has voted yes has no other
\* action, so it is blocked for as long as the coordinator is silent.
Commit(rm) ==
    /\ Message("Commit", TM, rm) \in messages
    /\ phase' = [phase EXCEPT ![rm] = "committed"]
    /\ UNCHANGED <<decision, votes, messages>>

Abort(rm) ==
    /\ Message("Abort", TM, rm) \in messages
    /\ phase' = [phase EXCEPT ![rm] = "aborted"]
    /\ UNCHANGED <<decision, votes, messages>>

\* The coordinator crashes and restarts. The votes were only in its memory.
Restart ==
    /\ votes' = {}
    /\ UNCHANGED <<phase, decision, messages>>

Next ==
    \/ \E rm \in RM : Prepare(rm) \/ Refuse(rm) \/ Commit(rm) \/ Abort(rm)
    \/ \E rm \in RM : CountVote(rm)
    \/ DecideCommit \/ DecideAbort \/ Restart

Spec == Init /\ [][Next]_vars

\* Spec allows every node to stop for ever. WF, weak fairness, says that an
\* action which stays enabled is eventually taken. A coordinator that stays up
\* decides, if need be by a timeout.
CoordinatorIsUp == WF_vars(DecideCommit \/ DecideAbort)

\* Each participant votes, and the decision reaches it.
ParticipantsAreUp ==
    \A rm \in RM :
        /\ WF_vars(Prepare(rm) \/ Refuse(rm))
        /\ WF_vars(Commit(rm) \/ Abort(rm))

FairSpec == Spec /\ CoordinatorIsUp /\ ParticipantsAreUp

----------------------------------------------------------------------------
\* No participant commits while another one aborts.
ConsistentInv ==
    \A a, b \in RM : ~(phase[a] = "committed" /\ phase[b] = "aborted")

\* A participant that has committed or aborted never changes its mind. This
\* is a property of steps, not of states: phase' is `phase' after the step.
StableProp ==
    [][\A rm \in RM :
        phase[rm] \in {"committed", "aborted"} => phase'[rm] = phase[rm]]_phase

\* Every participant eventually (<>) commits or aborts. This holds in FairSpec,
\* but not without CoordinatorIsUp: two-phase commit is a blocking protocol.
TerminationProp == <>(\A rm \in RM : phase[rm] \in {"committed", "aborted"})

============================================================================
