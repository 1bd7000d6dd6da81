/**
 * The specification and the configuration that `lockstep new` writes. Their lines end up in
 * people's projects: they teach.
 */

export function specText(module: string): string {
  return String.raw`---- MODULE ${module} ----
(***************************************************************************)
(* A client asks a server to count, one request at a time, and waits for   *)
(* the answer.                                                             *)
(*                                                                         *)
(* The network may lose, double and reorder messages, and the server may   *)
(* crash.  None of that is in here: whatever happens on the way, a request *)
(* is counted once.  Messages are in the code, which has to get this right.*)
(***************************************************************************)
EXTENDS Naturals

CONSTANT Max          \* how many requests there are at most

VARIABLES
    asked,            \* how many requests the client has made
    total,            \* how many requests the server has counted
    answered          \* how many answers the client has had

vars == <<asked, total, answered>>

TypeOK == asked \in 0..Max /\ total \in 0..Max /\ answered \in 0..Max

Init == asked = 0 /\ total = 0 /\ answered = 0

\* The client makes its next request once the last one is answered.
Ask ==
    /\ asked = answered
    /\ asked < Max
    /\ asked' = asked + 1
    /\ UNCHANGED <<total, answered>>

\* The server counts a request that it has not counted yet.
Add ==
    /\ total < asked
    /\ total' = total + 1
    /\ UNCHANGED <<asked, answered>>

\* The client gets the answer to its request.
Answer ==
    /\ answered < total
    /\ answered' = answered + 1
    /\ UNCHANGED <<asked, total>>

Next == Ask \/ Add \/ Answer

Fairness == WF_vars(Add) /\ WF_vars(Answer)

Spec == Init /\ [][Next]_vars /\ Fairness

----------------------------------------------------------------------------
\* Only what was asked for is counted, and only what was counted is answered.
CountedOnceInv == answered <= total /\ total <= asked

\* Every request is answered in the end.
AnsweredProp == asked > answered ~> asked = answered
============================================================================
`;
}

export const configText = `\\* Three requests are enough: a fourth one would show nothing new.
SPECIFICATION Spec
CONSTANT Max = 3
INVARIANTS
    TypeOK
    CountedOnceInv
PROPERTY AnsweredProp
\\* After the last answer nothing is left to do, and that is no error.
CHECK_DEADLOCK FALSE
`;
