-------------------------- MODULE MCConfirmHistory --------------------------
(***************************************************************************)
(* MessageBroker, with the requests that were confirmed to their           *)
(* producers.                                                              *)
(***************************************************************************)
EXTENDS MCMessageBroker

VARIABLE confirmed

RecordedNext ==
    \/ \E request \in Request, group \in Group :
        Send(request, group) /\ confirmed' = confirmed \cup {request}
    \/ Next /\ Len(messages') = Len(messages) /\ UNCHANGED confirmed

RecordedSpec ==
    /\ Init /\ confirmed = {}
    /\ [][RecordedNext]_<<vars, confirmed>> /\ Fairness

\* A consumer processes each confirmed message, or it becomes a dead letter.
ConfirmedIsProcessedProp ==
    \A request \in Request :
        request \in confirmed ~>
            \/ \E work \in processed : messages[work[1]].request = request
            \/ request \in In("dead") \cup In("discarded")

-----------------------------------------------------------------------------
\* A request is confirmed, and is not stored.
SendNothing(request, group) == UNCHANGED vars

=============================================================================
