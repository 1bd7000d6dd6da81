--------------------------- MODULE MCSendHistory ----------------------------
(***************************************************************************)
(* PerfectLink, with a record of what the applications have asked it to    *)
(* send. The properties compare the deliveries with that record, and read  *)
(* no epoch and no sequence number.                                        *)
(***************************************************************************)
EXTENDS MCPerfectLink

VARIABLES
    asked,    \* the calls of Send: <<sender, receiver, text>>
    excused   \* those whose sender has crashed since

RecordedNext ==
    \/ \E p, q \in Node, t \in Text \ {call[3] : call \in asked} :
          /\ Send(p, q, t)
          /\ asked' = asked \cup {<<p, q, t>>} /\ UNCHANGED excused
    \/ /\ \E m \in sent : Deliver(m) \/ Forget(m)
       /\ UNCHANGED <<asked, excused>>
    \/ \E p \in Node :
          /\ Restart(p)
          /\ excused' = excused \cup {call \in asked : call[1] = p}
          /\ UNCHANGED asked

RecordedSpec ==
    /\ Init /\ asked = {} /\ excused = {}
    /\ [][RecordedNext]_<<vars, asked, excused>> /\ Fairness

Received(q) == {<<m.source, q, m.text>> : m \in Given(q)}

\* Each delivery belongs to a call of Send, and no two belong to the same.
AtMostOnceInv ==
    \A q \in Node :
        /\ Received(q) \subseteq asked
        /\ Cardinality(Received(q)) = Len(delivered[q])

\* Each call of Send leads to a delivery, unless its sender crashes.
AtLeastOnceProp ==
    <>[](\A call \in asked \ excused : call \in Received(call[2]))

-----------------------------------------------------------------------------
\* The actions as they are before a configuration replaces them.
Original == INSTANCE PerfectLink

\* The link sends another text than it was given.
SendOther(p, q, t) == \E other \in Text \ {t} : Original!Send(p, q, other)

\* Send returns, and has done nothing.
SendNothing(p, q, t) == p # q /\ UNCHANGED vars

=============================================================================
