----------------------- MODULE MCLeaderLeaseRequests ------------------------
(***************************************************************************)
(* The guarantee of LeaderLease, by the requests that the storage has      *)
(* taken. It does not trust the storage to remember them.                  *)
(***************************************************************************)
EXTENDS MCLeaderLease

VARIABLE taken  \* the tokens of those requests

RequestNext ==
    /\ Next
    /\ \/ UNCHANGED taken
       \/ \E token \in Token : Accept(token) /\ taken' = taken \cup {token}

RequestSpec == Init /\ taken = {} /\ [][RequestNext]_<<vars, taken>>

NoEarlierWriteInv ==
    \A token \in taken : \A old \in 1..(token - 1) : ~ENABLED Accept(old)

\* A faulty definition: the storage compares each token, but records none.
AcceptUnrecorded(token) == token \in sent /\ token >= seen /\ UNCHANGED vars
=============================================================================
