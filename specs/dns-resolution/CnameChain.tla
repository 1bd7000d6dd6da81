---------------------------- MODULE CnameChain -----------------------------
(***************************************************************************)
(* The CNAME records that a resolver holds for a stub while it looks up    *)
(* their target (RFC 1034, section 3.6.2). That lookup can take longer     *)
(* than their TTL, so they age like cached records (RFC 1035, section      *)
(* 6.1.3).                                                                 *)
(*                                                                         *)
(* Not modelled: the lookups, and the last record of the answer.           *)
(* DnsResolution.tla has both.                                             *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS
    Stub,
    Ttl,        \* the longest TTL of a record
    ChainMax    \* the most CNAME records of one request

\* chain[s]: the records of the open request of s. A record has its original
\* `ttl', the seconds that are `left' of it, and its `age' since its query.
\* An age counts only up to the TTL.
VARIABLE chain

TypeOK ==
    /\ chain \in [Stub -> Seq([ttl : 0..Ttl, left : 0..Ttl, age : 0..Ttl])]
    /\ \A s \in Stub : Len(chain[s]) <= ChainMax

Init == chain = [s \in Stub |-> <<>>]

\* The record comes from the cache or from a response. Even an expired one
\* serves the request in progress.
Follow(s, ttl, age) ==
    /\ Len(chain[s]) < ChainMax
    /\ LET record == [ttl |-> ttl, left |-> ttl - age, age |-> age]
       IN  chain' = [chain EXCEPT ![s] = Append(@, record)]

Older(record) ==
    IF record.age = record.ttl THEN record
    ELSE [record EXCEPT !.age = @ + 1, !.left = @ - 1]

\* One second passes.
Tick ==
    chain' = [s \in Stub |-> [i \in DOMAIN chain[s] |-> Older(chain[s][i])]]

\* The lookup has failed, or another request replaces this one.
Drop(s) == chain' = [chain EXCEPT ![s] = <<>>]

\* The stub gets the records with these TTLs.
Reply(s, ttls) ==
    /\ ttls = [i \in DOMAIN chain[s] |-> chain[s][i].left]
    /\ Drop(s)

Crash == chain' = [s \in Stub |-> <<>>]

Next ==
    \/ Tick \/ Crash
    \/ \E s \in Stub :
        \/ \E ttl \in 0..Ttl : \E age \in 0..ttl : Follow(s, ttl, age)
        \/ \E ttls \in [DOMAIN chain[s] -> 0..Ttl] : Reply(s, ttls)
        \/ Drop(s)

Spec == Init /\ [][Next]_chain

----------------------------------------------------------------------------
\* The stub's copy of a record expires no later than the original.
ChainExpiresInv ==
    \A s \in Stub : \A i \in DOMAIN chain[s] :
        chain[s][i].age + chain[s][i].left <= chain[s][i].ttl

============================================================================
