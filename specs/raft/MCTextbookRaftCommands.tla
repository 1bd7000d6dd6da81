----------------------- MODULE MCTextbookRaftCommands -----------------------
(***************************************************************************)
(* The properties of TextbookRaft compare the servers with each other.     *)
(* This one compares them with the commands that a client has sent, which  *)
(* are 1, 2 and so on. It needs a leader that stays.                       *)
(***************************************************************************)
EXTENDS MCTextbookRaft

VARIABLE asked  \* how many commands the client has sent

Leaders == {s \in Server : role[s] = "Leader"}

CommandNext ==
  \/ \E s \in Server :
       /\ asked + 1 \in Command /\ ClientRequest(s, asked + 1)
       /\ asked' = asked + 1
  \/ Next /\ (\A s \in Leaders : log'[s] = log[s]) /\ UNCHANGED asked

CommandSpec == Init /\ asked = 0 /\ [][CommandNext]_<<vars, asked>>

RelevantAndAsked == <<Relevant, asked>>

\* The leader has every command, and each server applies them in their order.
AppliesCommandsInv ==
  /\ \A s \in Leaders : Len(log[s]) = asked
  /\ \A s \in Server : \A n \in 1 .. lastApplied[s] : log[s][n].command = n

\* A faulty definition: the leader logs the first command again.
RequestFirst(s, command) ==
  /\ role[s] = "Leader"
  /\ log' = [log EXCEPT
       ![s] = Append(@, [term |-> currentTerm[s], command |-> 1])]
  /\ UNCHANGED <<currentTerm, votedFor, role, progress, votes, indexes,
                 messages>>
=============================================================================
