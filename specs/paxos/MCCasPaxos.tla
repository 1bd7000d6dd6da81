----------------------------- MODULE MCCasPaxos -----------------------------
(***************************************************************************)
(* For the models in MCCasPaxos*.cfg: symmetry, bounds, and the bugs that  *)
(* the MCCasPaxosBroken*.cfg put in place of a definition.                 *)
(***************************************************************************)
EXTENDS CasPaxos, TLC

Symmetric == Permutations(Acceptor)

\* Expected to fail: a ballot that is outbid may never complete.
WaitFreeProp == \A b \in Ballot : b \in begun ~> Owner(b) \in ended

\* The proposer continues from the lowest reported ballot, not the highest.
LatestLowest(Q, b) ==
    LET earlier == {c \in UNION {accepted[a] : a \in Q} : c < b}
    IN  IF earlier = {}
        THEN <<>>
        ELSE proposed[CHOOSE c \in earlier : \A d \in earlier : c <= d]

\* An acceptor takes part in a ballot below its promise.
AcceptBelow(a, b) ==
    /\ b \in DOMAIN proposed \ accepted[a]
    /\ promised' = [promised EXCEPT ![a] = b]
    /\ accepted' = [accepted EXCEPT ![a] = @ \cup {b}]
    /\ UNCHANGED <<begun, proposed, ended>>

\* One acceptor is mistaken for a quorum.
IsChosenByOne(b) == \E a \in Acceptor : b \in accepted[a]

\* A request that is tried again is executed again.
ApplyTwice(state, request) == Append(state, request)

\* A client that has crashed uses the ballot again.
ProposeAgain(b) ==
    /\ b \in begun
    /\ \E Q \in PrepareQuorum :
        /\ \A a \in Q : promised[a] >= b
        /\ LET state == ApplyOnce(Latest(Q, b), Owner(b))
           IN  proposed' = [c \in DOMAIN proposed \cup {b} |->
                                IF c = b THEN state ELSE proposed[c]]
    /\ UNCHANGED <<begun, promised, accepted, ended>>

\* Expected to fail: a request is executed only by a ballot of its own.
DebugNoHelp ==
    \A b \in Chosen : Range(proposed[b]) \subseteq {Owner(c) : c \in Chosen}

============================================================================
