---------------------------- MODULE MCRevocation ----------------------------
(***************************************************************************)
(* GatewaySessions, with a record of one request to revoke a token. The    *)
(* record is the client's own, so the property does not rely on the        *)
(* server's tables.                                                        *)
(***************************************************************************)
EXTENDS MCGatewaySessions

VARIABLE revocations   \* the token that a client has revoked, and when

RecordedNext ==
    \/ Next /\ UNCHANGED revocations
    \/ \E t \in issued :
          /\ revocations = {}
          /\ Revoke(t)
          /\ revocations' = {[token |-> t, at |-> now]}

RecordedSpec ==
    Init /\ revocations = {} /\ [][RecordedNext]_<<vars, revocations>>

\* When a client has revoked a token, the opaque tokens of its session are
\* refused at once, and the signed ones within the bound.
RevokedRefusedInv ==
    \A r \in revocations, n \in Node : \A t \in Tokens(n) :
        t.session = r.token.session =>
            t.kind = "signed" /\ now < r.at + Lag + 2 * MaxSkew

-----------------------------------------------------------------------------
\* The server confirms the request, and changes nothing.
RevokeNothing(t) == Commit(Present, {})

=============================================================================
