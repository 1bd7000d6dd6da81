------------------------------- MODULE MCCraq -------------------------------
(***************************************************************************)
(* Bounds for Craq, its mutants and its negative controls.                 *)
(***************************************************************************)
EXTENDS Craq, MCChainReplication

CONSTANT
  Bound         \* how many versions reads may lack

ChainOfOne == <<a>>

Read(key, bound) == [type |-> "read", key |-> key, bound |-> bound]

Reads == {Read(key, bound) : key \in Key, bound \in Bound}

WritersAndCraqReaders ==
  [client \in Client |->
    {Put(key, client) : key \in IF client \in Writer THEN Key ELSE {}}
      \cup (IF client \in Reader THEN Reads ELSE {})]

AllOperationsAndReads ==
  [client \in Client |-> AllOperations[client] \cup Reads]

(***************************************************************************)
(* Negative controls: none of these holds, and the traces show why.        *)
(***************************************************************************)
\* A read finds a key dirty, and the tail names a version that the server
\* does not know to be committed.
DebugDirtyRead ==
  \A m \in OfType("VersionReply") :
    \/ m.version <= committed[m.server]
    \/ [request |-> m.request, version |-> m.version] \notin
         {[request |-> r.request, version |-> r.version] :
            r \in OfType("ReadReply")}

\* A read with a bound may lack what another read has returned.
BoundedReadsAtomicProp ==
  [][\A one \in Chosen' \ Chosen :
       one.version = Newest(Committed, one.request.operation.key)]_messages

\* Without a survivor there is no guarantee.
EveryReadAnsweredAnywayProp ==
  \A request \in Request :
    request.operation.type = "read" =>
      (\E m \in OfType("Request") : m.request = request)
        ~> (\E m \in OfType("ReadReply") : m.request = request)

(***************************************************************************)
(* Mutants: each replaces the action or the operator it is named after.    *)
(***************************************************************************)
\* The newest version is returned, dirty or not.
ReadDirty(s, m) ==
  /\ IsComplete(s)
  /\ IsRead(m)
  /\ SendMessage(
       ReadReply(s, m.request, Newest(hist[s], m.request.operation.key)))

\* The newest clean version is returned, even if the key is dirty.
ReadWithoutVersionQuery(s, m) ==
  /\ IsComplete(s)
  /\ IsRead(m)
  /\ SendMessage(ReadReply(s, m.request, Clean(s, m.request.operation.key)))

\* A server answers before it has caught up.
ReadWhileJoining(s, m) ==
  /\ IsActive(s)
  /\ IsRead(m)
  /\ LET operation == m.request.operation
     IN  /\ Cardinality(Dirty(s, operation.key)) <= operation.bound
         /\ SendMessage(ReadReply(s, m.request, Clean(s, operation.key)))

\* A new tail names versions before it has processed its backlog.
ReceiveVersionQueryAtOnce(s, m) ==
  /\ m.tail = s
  /\ role[s] = "Tail"
  /\ SendMessage([type |-> "VersionReply", server |-> m.server,
                  request |-> m.request,
                  version |-> Clean(s, m.request.operation.key)])

OnlyTheTailCrashes == {role[a], role[b]} \cap {"Crashed"} = {}

\* An acknowledgement makes all versions clean, also the later ones.
ReceiveAckOfAll(s, t) ==
  /\ IsCurrent(s, t, "Ack")
  /\ committed' = [committed EXCEPT ![s] = Len(hist[s])]
  /\ channel' = Receive(channel, s, t)
  /\ UNCHANGED <<role, incarnation, view, hist, forwarded, announced,
                 masterVars, messages, clientVars>>
=============================================================================
