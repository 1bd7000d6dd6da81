--------------------------- MODULE DnsResponses ----------------------------
(***************************************************************************)
(* Which responses a resolver accepts for one question (RFC 5452, section  *)
(* 9.1), and what its stubs then get. An off-path attacker sends responses *)
(* too, and gets at most two of the ID, the port and the server's address  *)
(* right.                                                                  *)
(*                                                                         *)
(* Not modelled: time, and the choice of servers. DnsResolution.tla and    *)
(* DnsLookup.tla have them.                                                *)
(***************************************************************************)
CONSTANTS
    Id,
    Port,
    Address,
    Data,      \* the contents of answers, negative ones included
    Forged     \* the attacker's content

ASSUME Forged \in Data

VARIABLES
    query,     \* the set of the one outstanding query
    cached     \* the set of the one cached answer

vars == <<query, cached>>

\* `address' is the destination of a query, and the source of a response.
Header == [id : Id, port : Port, address : Address]

\* An answer with a TTL of 0 is not cacheable.
Answer == [data : Data, cacheable : BOOLEAN]

TypeOK == query \subseteq Header /\ cached \subseteq Data

Init == query = {} /\ cached = {}

----------------------------------------------------------------------------
Compared == {"id", "port", "address"}

Matches(header) ==
    \E sent \in query : \A field \in Compared : header[field] = sent[field]

Send(header) == query = {} /\ query' = {header} /\ UNCHANGED cached

\* The query times out, or the resolver crashes.
Abandon == query' = {} /\ UNCHANGED cached

\* A referral, or the empty response of a lame server.
Redirect(header) == Matches(header) /\ Abandon

Kept(answer) == IF answer.cacheable THEN {answer.data} ELSE {}

\* Stubs are served from the response, because the cache may not keep it.
Result(answer) == {answer.data}

\* The waiting stubs get `result'. The empty set stands for SERVFAIL.
Accept(header, answer, result) ==
    /\ Matches(header)
    /\ result = Result(answer)
    /\ query' = {}
    /\ cached' = Kept(answer)

Evict == cached' = {} /\ UNCHANGED query

MayArrive(header, answer) == answer.data = Forged => header \notin query

Next ==
    \/ Abandon \/ Evict
    \/ \E header \in Header :
        \/ Send(header) \/ Redirect(header)
        \/ \E answer \in Answer, result \in SUBSET Data :
             MayArrive(header, answer) /\ Accept(header, answer, result)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* Two right guesses do not poison the cache.
NotPoisonedInv == Forged \notin cached

\* A lookup that gets an answer does not fail, whatever the TTL is.
AnswerIsServedProp ==
    [][\A header \in query, answer \in Answer :
         ~Accept(header, answer, {})]_vars

============================================================================
