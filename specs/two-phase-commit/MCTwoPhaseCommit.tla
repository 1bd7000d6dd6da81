-------------------------- MODULE MCTwoPhaseCommit --------------------------
(***************************************************************************)
(* For the models in MCTwoPhaseCommit*.cfg: their bounds, and the bugs     *)
(* that the MCTwoPhaseCommitBroken*.cfg put in place of an action.         *)
(***************************************************************************)
EXTENDS TwoPhaseCommitProperties

\* For an action that a model leaves out.
Never == FALSE

\* For NoTimeouts, in the models without timeouts.
Always == TRUE

----------------------------------------------------------------------------
(***************************************************************************)
(* Bugs of the coordinator.                                                *)
(***************************************************************************)
\* The commit is announced, and its record is not written (yet).
DecideCommitUnlogged(rm) ==
    /\ phase[TM] = "collecting"
    /\ Sent("Yes", rm, TM)
    /\ votes \cup {rm} = RM
    /\ Enter(TM, "committed")
    /\ votes' = Readers(RM)
    /\ UNCHANGED <<acks, log>>

\* One vote is missing.
DecideCommitEarly(rm) ==
    /\ phase[TM] = "collecting"
    /\ Sent("Yes", rm, TM)
    /\ \E absent \in RM : votes \cup {rm, absent} = RM
    /\ Enter(TM, "committed")
    /\ Write(TM, "committed")
    /\ votes' = {}
    /\ UNCHANGED acks

\* All agree, and it aborts, which no safety property forbids.
AbortAlthoughPrepared(rm) ==
    /\ phase[TM] = "collecting"
    /\ Voted(rm)
    /\ votes \cup {rm} = RM
    /\ Enter(TM, "aborted")
    /\ votes' = Readers(RM)
    /\ UNCHANGED <<acks, log>>

\* A commit is forgotten like an abort, without any acknowledgement.
ForgetWithoutAcks ==
    /\ phase[TM] \in Decision
    /\ IF phase[TM] = "committed" THEN Write(TM, "forgotten") ELSE UNCHANGED log
    /\ Enter(TM, "forgotten")
    /\ acks' = {}
    /\ UNCHANGED votes

\* The participants have acknowledged, and the client is not waited for.
ForgetWithoutClientAck ==
    /\ \/ phase[TM] = "aborted" /\ UNCHANGED log
       \/ phase[TM] = "committed" /\ RM \subseteq acks /\ Write(TM, "forgotten")
    /\ Enter(TM, "forgotten")
    /\ acks' = {}
    /\ UNCHANGED votes

\* An undecided transaction is treated as unknown.
PresumeAbortTooSoon(party) ==
    /\ phase[TM] \in {"forgotten", "collecting"}
    /\ Sent("Inquiry", party, TM)
    /\ Send("Abort", TM, party)

\* Recovery ignores the log.
RecoverIgnoringLog(node) ==
    /\ phase[node] = "down"
    /\ Enter(node, IF node = TM THEN "forgotten" ELSE Recovered(node))
    /\ UNCHANGED <<votes, acks, log>>

----------------------------------------------------------------------------
(***************************************************************************)
(* Bugs of the participants.                                               *)
(***************************************************************************)
\* Votes yes before the vote is durable.
PrepareUnlogged(rm) ==
    /\ phase[rm] = "working"
    /\ Sent("Prepare", TM, rm)
    /\ Enter(rm, "prepared")
    /\ UNCHANGED <<votes, acks, log>>

\* A prepared participant aborts after a timeout.
RefuseInDoubt(rm) ==
    /\ phase[rm] \in {"working", "prepared"}
    /\ Enter(rm, "aborted")
    /\ IF phase[rm] = "prepared" THEN Write(rm, "aborted") ELSE UNCHANGED log
    /\ UNCHANGED <<votes, acks>>

\* A prepared participant aborts when it recovers.
RecoverAborting(node) ==
    /\ phase[node] = "down"
    /\ IF Durable(node) = "prepared"
       THEN Enter(node, "aborted") /\ Write(node, "aborted")
       ELSE Enter(node, Recovered(node)) /\ UNCHANGED log
    /\ UNCHANGED <<votes, acks>>

\* A participant has lost its work, and continues as if there had been none.
RecoverWorking(node) ==
    /\ phase[node] = "down"
    /\ Enter(node, IF node # TM THEN Durable(node) ELSE Recovered(node))
    /\ UNCHANGED <<votes, acks, log>>

\* A committed participant obeys a late abort.
AbortLate(rm) ==
    /\ phase[rm] \in {"prepared", "committed"}
    /\ DecisionSent(rm, "aborted")
    /\ Enter(rm, "aborted")
    /\ Write(rm, "aborted")
    /\ UNCHANGED <<votes, acks>>

\* A participant in doubt answers a peer as if undecided meant aborted.
AnswerPeerInDoubt(rm, peer) ==
    /\ phase[rm] \in Decision \cup {"prepared"}
    /\ Sent("Inquiry", peer, rm)
    /\ Send(DecisionType(phase[rm]), rm, peer)

----------------------------------------------------------------------------
(***************************************************************************)
(* Bugs of, and with, participants that only read.                         *)
(***************************************************************************)
\* A participant votes read-only and leaves, although it has written.
LeaveWithWork(rm) ==
    /\ phase[rm] \in {"working", "reading"}
    /\ Sent("Prepare", TM, rm)
    /\ Enter(rm, "left")
    /\ UNCHANGED <<votes, acks, log>>

\* A reader has lost its locks, and votes as if it had them.
RecoverReading(node) ==
    /\ phase[node] = "down"
    /\ Enter(node, IF node \in Reader THEN "reading" ELSE Recovered(node))
    /\ UNCHANGED <<votes, acks, log>>

\* A reader has left, and treats the lack of a record as an abort.
RecoverReaderAborting(node) ==
    /\ phase[node] = "down"
    /\ Enter(node, IF node \in Reader THEN "aborted" ELSE Recovered(node))
    /\ UNCHANGED <<votes, acks, log>>

\* The commit record does not name the readers.
CrashLosingReaders(node) ==
    /\ node \in Fallible
    /\ phase[node] # "down"
    /\ crashes < MaxCrash
    /\ phase' = [phase EXCEPT ![node] = "down"]
    /\ votes' = IF node = TM THEN {} ELSE votes
    /\ acks' = IF node = TM THEN {} ELSE acks
    /\ crashes' = crashes + 1
    /\ UNCHANGED <<log, messages>>

----------------------------------------------------------------------------
(***************************************************************************)
(* A bug of the client.                                                    *)
(***************************************************************************)
\* The client confirms an outcome that it has only in memory.
LearnOutcomeUnlogged(decision) ==
    /\ phase[Client] = "waiting"
    /\ DecisionSent(Client, decision)
    /\ Enter(Client, decision)
    /\ UNCHANGED <<votes, acks, log>>

============================================================================
