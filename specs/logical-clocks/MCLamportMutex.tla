--------------------------- MODULE MCLamportMutex ---------------------------
(***************************************************************************)
(* For the models in MCLamportMutex*.cfg: the processes, and the bugs that *)
(* the MCLamportMutexBroken*.cfg put in place of a definition.             *)
(***************************************************************************)
EXTENDS LamportMutex

CONSTANTS alice, bob, carol

Two == <<alice, bob>>
Three == <<alice, bob, carol>>

Never == FALSE

----------------------------------------------------------------------------
\* Ties are not broken by name: both come first.
IsBeforeOrTied(a, b) == a.time <= b.time

\* The first in its own queue does not wait for the others.
HoldsLockWithoutReplies(p, lock) ==
    \E own \in OwnRequests(p, lock) : \A other \in queue[p] \ {own} :
        other.lock = lock => IsBefore(own, other)

\* A process does not advance its clock when it receives a message.
TimeIgnoringMessage(p, message) == clock[p] + 1

\* The link is not FIFO: a reply overtakes the request that was sent before.
TakeReplyEarly(p, q) ==
    \E i \in DOMAIN net[q][p] :
        LET link == net[q][p]
            message == link[i]
        IN  /\ message.type = "Reply"
            /\ clock' = [clock EXCEPT ![p] = TimeAfter(p, message)]
            /\ heard' = [heard EXCEPT ![p][q] = message.time]
            /\ net' = [net EXCEPT ![q][p] =
                    SubSeq(link, 1, i - 1) \o SubSeq(link, i + 1, Len(link))]
            /\ UNCHANGED queue

\* Nothing is on disk.
CrashLosingState(p) ==
    /\ clock' = [clock EXCEPT ![p] = 0]
    /\ queue' = [queue EXCEPT ![p] = {}]
    /\ heard' = [heard EXCEPT ![p] = [q \in Process |-> 0]]
    /\ UNCHANGED net

\* Bob is down forever.
CrashStopSpec ==
    /\ Spec
    /\ \A q \in Process \ {alice} :
        WF_vars(TakeRequest(alice, q) \/ TakeReply(alice, q)
                    \/ TakeRelease(alice, q))
    /\ \A lock \in Lock :
        WF_vars(HoldsLock(alice, lock) /\ Release(alice, lock))

\* Expected to fail: a process that is first in its own queue may still have to
\* wait, since an earlier request can be in flight.
DebugFirstMustWait ==
    \A p \in Process : \A lock \in Lock : \A own \in OwnRequests(p, lock) :
        (\A other \in queue[p] \ {own} : IsBefore(own, other))
            => HoldsLock(p, lock)

============================================================================
