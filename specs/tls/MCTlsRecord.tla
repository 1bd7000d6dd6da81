---------------------------- MODULE MCTlsRecord ----------------------------
(***************************************************************************)
(* For the models in MCTlsRecord*.cfg: the bugs that the                   *)
(* MCTlsRecordBroken*.cfg put in the state of a definition.                *)
(***************************************************************************)
EXTENDS TlsRecord

\* The numbers begin again, and the key stays.
FollowingSameKey(state, content) ==
    IF content = Update THEN [state EXCEPT !.number = 0]
                        ELSE [state EXCEPT !.number = @ + 1]

\* Any record is taken that has the right key.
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
