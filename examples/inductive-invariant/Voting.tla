------------------------------- MODULE Voting -------------------------------
(***************************************************************************)
(* Two-phase commit without crashes, small enough to enumerate TypeOK.     *)
(* ConsistentInv is an invariant but is not inductive; InductiveInv is.    *)
(***************************************************************************)
CONSTANT RM      \* the participants

VARIABLES
    phase,       \* phase[rm]: how far participant rm has got
    sent,        \* the participants that have sent a yes vote
    votes,       \* the yes votes that the coordinator has received
    decision     \* the coordinator's decision, which it sends to all

TypeOK ==
    /\ phase \in [RM -> {"working", "prepared", "committed", "aborted"}]
    /\ sent \subseteq RM
    /\ votes \subseteq RM
    /\ decision \in {"none", "committed", "aborted"}

Init ==
    /\ phase = [rm \in RM |-> "working"]
    /\ sent = {} /\ votes = {} /\ decision = "none"

Vote(rm, yes) ==
    /\ phase[rm] = "working"
    /\ phase' = [phase EXCEPT ![rm] = IF yes THEN "prepared" ELSE "aborted"]
    /\ sent' = IF yes THEN sent \cup {rm} ELSE sent
    /\ UNCHANGED <<votes, decision>>

ReceiveVote(rm) ==
    /\ rm \in sent
    /\ votes' = votes \cup {rm}
    /\ UNCHANGED <<phase, sent, decision>>

Decide ==
    /\ decision = "none"
    /\ decision' = IF votes = RM THEN "committed" ELSE "aborted"
    /\ UNCHANGED <<phase, sent, votes>>

Learn(rm) ==
    /\ decision # "none"
    /\ phase' = [phase EXCEPT ![rm] = decision]
    /\ UNCHANGED <<sent, votes, decision>>

Next ==
    \/ \E rm \in RM, yes \in BOOLEAN : Vote(rm, yes)
    \/ \E rm \in RM : ReceiveVote(rm) \/ Learn(rm)
    \/ Decide

\* No participant commits while another one aborts.
ConsistentInv ==
    \A a, b \in RM : ~(phase[a] = "committed" /\ phase[b] = "aborted")

\* A commit needs every vote, and a voter then only follows the decision.
InductiveInv ==
    /\ TypeOK
    /\ votes \subseteq sent
    /\ decision = "committed" => votes = RM
    /\ \A rm \in sent : phase[rm] \in {"prepared", decision}
    /\ \A rm \in RM : phase[rm] = "committed" => rm \in sent
=============================================================================
