---------------------------- MODULE MCTlsRecord ----------------------------
(***************************************************************************)
(* The faulty definitions that MCTlsRecordBroken*.cfg substitute.          *)
(***************************************************************************)
EXTENDS TlsRecord

\* The sequence number restarts, and the key stays.
FollowingSameKey(state, content) ==
    IF content = Update THEN [state EXCEPT !.number = 0]
                        ELSE [state EXCEPT !.number = @ + 1]

\* A record is accepted with any sequence number.
OpensAnyNumber(p, record) ==
    record.side = Peer(p) /\ record.key = reads[p].key

\* Both sides have the same key.
OpensOfEither(p, record) ==
    [key |-> record.key, number |-> record.number] = reads[p]

\* The end of the transport is taken for the end of the data.
CutAsEnd(p) ==
    /\ Abort(p)
    /\ ~HasEnd(given[p])
    /\ given' = [given EXCEPT ![p] = Append(@, End)]

============================================================================
