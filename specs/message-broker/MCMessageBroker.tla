-------------------------- MODULE MCMessageBroker --------------------------
(***************************************************************************)
(* For the models in MCMessageBroker*.cfg: symmetry, the requests of named *)
(* producers, and the bugs that the MCMessageBrokerBroken*.cfg put in the  *)
(* place of an action.                                                     *)
(***************************************************************************)
EXTENDS MessageBroker, TLC

Symmetric == Permutations(Request) \cup Permutations(Group)

----------------------------------------------------------------------------
(***************************************************************************)
(* For the code, where a producer numbers its requests.                    *)
(***************************************************************************)
FirstOfEach == {<<"alice", 1>>, <<"bob", 1>>}
AliceAlone == {<<"alice", 1>>}
\* In random histories a producer sends eight messages.  A crash may cost it a
\* number, so none is above 16.
ManyRequests == {"alice", "bob", "carol"} \X (1..40)

\* A group belongs to its tenant.
ManyGroups == {
    "noisy g1", "noisy g2", "noisy alice", "noisy bob",
    "quiet g1", "quiet g2", "quiet carol"}

NoDiscard(m) == FALSE

----------------------------------------------------------------------------
(***************************************************************************)
(* Bugs.                                                                   *)
(***************************************************************************)
\* A request that comes again is another message.
SendAgain(request, group) ==
    /\ Len(messages) < 2
    /\ messages' = Append(messages,
        [request  |-> request,
         group    |-> group,
         place    |-> "waiting",
         receives |-> 0,
         receipt  |-> 0])
    /\ UNCHANGED processed

\* At most once: the message is gone when it is handed out.
RemoveOnReceive(m) ==
    /\ messages[m].place = "waiting"
    /\ ~IsBlocked(m)
    /\ messages' = [messages EXCEPT
        ![m].place = "done",
        ![m].receives = @ + 1,
        ![m].receipt = @ + 1]
    /\ UNCHANGED processed

\* The consumer acknowledges first, and does the work then.
AcknowledgeFirst(m, receipt) ==
    /\ messages[m].place # "done"
    /\ receipt = messages[m].receipt
    /\ messages' = [messages EXCEPT ![m].place = "done"]
    /\ UNCHANGED processed

\* A slow consumer acknowledges a message that another consumer has.
AcknowledgeAny(m, receipt) ==
    /\ messages[m].place # "done"
    /\ <<m, receipt>> \in processed
    /\ messages' = [messages EXCEPT ![m].place = "done"]
    /\ UNCHANGED processed

\* Several consumers work on messages of one group at the same time.
NeverBlocked(m) == FALSE

\* There is no visibility timeout: a consumer may keep a message for ever.
NeverExpire(m) == FALSE

\* A poison message comes again for ever.
AlwaysWaiting(m) == "waiting"

\* The dead letter is thrown away, and a copy of it is sent.
RedriveCopy(m) ==
    /\ messages[m].place = "dead"
    /\ messages[m].receipt < MaxReceipt
    /\ messages' = Append([messages EXCEPT ![m].place = "done"],
        [messages[m] EXCEPT !.place = "waiting", !.receives = 0, !.receipt = 0])
    /\ UNCHANGED processed

============================================================================
