-------------------------------- MODULE Raft --------------------------------
(***************************************************************************)
(* Raft, after Diego Ongaro and John Ousterhout, In Search of an           *)
(* Understandable Consensus Algorithm, USENIX ATC 2014 (extended version), *)
(* and Diego Ongaro, Consensus: Bridging Theory and Practice, 2014.        *)
(* https://raft.github.io/raft.pdf                                         *)
(* https://github.com/ongardie/dissertation                                *)
(*                                                                         *)
(* This module lists the steps. RaftElection and RaftReplication define    *)
(* the core. The rest is in snapshots/RaftSnapshots, storage/RaftCrash and *)
(* sessions/RaftClients.                                                   *)
(*                                                                         *)
(* Not modelled: time. Other modules have session expiry (Sessions),       *)
(* snapshot chunks (SnapshotTransfer) and membership changes               *)
(* (specs/raft-reconfig).                                                  *)
(***************************************************************************)
EXTENDS RaftElection, RaftReplication, RaftSnapshots, RaftCrash, RaftClients

Elect ==
  \E s \in Server :
    \/ Timeout(s) \/ StartElection(s) \/ BecomeLeader(s) \/ StepDown(s)
    \/ \E m \in OfType("PreVoteRequest") : HandlePreVoteRequest(s, m)
    \/ \E m \in OfType("PreVoteResponse") : HandlePreVoteResponse(s, m)
    \/ \E m \in OfType("RequestVoteRequest") : HandleRequestVoteRequest(s, m)
    \/ \E m \in OfType("RequestVoteResponse") :
         HandleRequestVoteResponse(s, m)
    \/ \E p \in Server : TransferLeadership(s, p)
    \/ \E m \in OfType("TimeoutNowRequest") : HandleTimeoutNowRequest(s, m)

Replicate ==
  \E s \in Server :
    \/ AdvanceCommit(s)
    \/ \E index \in 1 .. LastIndex(s) : TakeSnapshot(s, index)
    \/ \E p \in Server :
         \/ InstallSnapshot(s, p)
         \/ \E last \in 0 .. LastIndex(s) : AppendEntries(s, p, last)
    \/ \E m \in OfType("AppendEntriesRequest") :
         HandleAppendEntriesRequest(s, m)
    \/ \E m \in OfType("AppendEntriesResponse") :
         HandleAppendEntriesResponse(s, m)
    \/ \E m \in OfType("InstallSnapshotRequest") :
         HandleInstallSnapshotRequest(s, m)
    \/ \E m \in OfType("InstallSnapshotResponse") :
         HandleInstallSnapshotResponse(s, m)

Serve ==
  \/ \E c \in Client :
       \/ \E operation \in Workload[c] : Invoke(c, operation)
       \/ \E m \in OfType("ClientResponse") : ReceiveResponse(c, m)
       \/ Abandon(c)
       \/ CrashClient(c)
  \/ \E s \in Server :
       \/ Apply(s)
       \/ \E m \in OfType("ClientRequest") :
            ClientRequest(s, m) \/ RepeatAnswer(s, m) \/ ReadRequest(s, m)
       \/ \E r \in reads[s] : AnswerRead(s, r)

Next == Elect \/ Replicate \/ Serve \/ Fail

Spec == Init /\ [][Next]_vars
=============================================================================
Properties: RaftProperties.tla.
