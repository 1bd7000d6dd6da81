--------------------------- MODULE RequestFraming ---------------------------
(***************************************************************************)
(* Request smuggling: two parsers that disagree on where a request ends.   *)
(* RFC 9112, sections 6.1, 6.3 and 11.2.  This is a teaching model; it     *)
(* describes no code of this project.                                      *)
(*                                                                         *)
(* A reverse proxy forwards the requests of all its clients, unchanged, on *)
(* one persistent connection to the origin.  The length of a body is given *)
(* by Content-Length or by the chunked Transfer-Encoding.  If a request    *)
(* has both, and the parsers choose differently, the origin takes a part   *)
(* of the body for a request, or the next request for a part of the body.  *)
(*                                                                         *)
(* A stream is a sequence of tokens instead of bytes: a header section, a  *)
(* piece of content, or the last chunk.  Chunk sizes are not modelled.     *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    User,
    ProxyRule,   \* how each parser treats a request with ambiguous framing
    OriginRule,
    BodyMax,     \* a bound: the tokens in a body
    RequestMax   \* a bound: the number of requests

\* "length": Content-Length wins.  "chunked": Transfer-Encoding wins, unless it
\* is malformed.  "lenient": even a malformed one wins.  "strict": the request
\* is rejected, and the connection is closed.
Rule == {"length", "chunked", "lenient", "strict"}

ASSUME ProxyRule \in Rule /\ OriginRule \in Rule

VARIABLES
    forwarded,   \* the requests that the proxy has forwarded, as it parsed them
    stream,      \* the tokens that the origin has yet to parse
    parsed,      \* the requests as the origin parsed them
    isClosed     \* whether the origin has closed the connection

vars == <<forwarded, stream, parsed, isClosed>>

\* `length' is Content-Length, where 0 is the same as none.  `coding' is
\* Transfer-Encoding.  `from' records who sent a token; no parser reads it.
Header(u) == [type : {"header"}, from : {u}, path : {"/public", "/admin"},
              length : 0..BodyMax, coding : {"none", "chunked", "malformed"}]
Content(u) == [type |-> "content", from |-> u]
LastChunk(u) == [type |-> "last chunk", from |-> u]
Token == UNION {Header(u) \cup {Content(u), LastChunk(u)} : u \in User}

\* A body may contain any text, also one that looks like a request.
Embedded(u) == [type |-> "header", from |-> u, path |-> "/admin",
                length |-> 0, coding |-> "none"]
Body(u) ==
    UNION {[1..n -> {Content(u), LastChunk(u), Embedded(u)}] : n \in 0..BodyMax}

TypeOK ==
    /\ forwarded \in Seq(Seq(Token)) /\ parsed \in Seq(Seq(Token))
    /\ stream \in Seq(Token)
    /\ isClosed \in BOOLEAN

Init == forwarded = <<>> /\ stream = <<>> /\ parsed = <<>> /\ isClosed = FALSE

----------------------------------------------------------------------------
(***************************************************************************)
(* The parser.                                                             *)
(***************************************************************************)
IsAmbiguous(h) == h.coding = "malformed" \/ (h.coding # "none" /\ h.length > 0)

Rejects(rule, tokens) ==
    \/ Head(tokens).type # "header"
    \/ rule = "strict" /\ IsAmbiguous(Head(tokens))

IsChunked(rule, h) ==
    CASE rule = "length"  -> h.coding = "chunked" /\ h.length = 0
      [] rule = "lenient" -> h.coding # "none"
      [] OTHER            -> h.coding = "chunked"

\* The first request in `tokens' ends with token n.
EndsAt(rule, tokens, n) ==
    IF IsChunked(rule, Head(tokens))
    THEN \A i \in 1..n : tokens[i].type = "last chunk" <=> i = n
    ELSE n = 1 + Head(tokens).length

----------------------------------------------------------------------------
(***************************************************************************)
(* The proxy and the origin.                                               *)
(***************************************************************************)
\* The proxy has read one whole request of a user.  It denies access to /admin.
Forward(request) ==
    /\ ~isClosed /\ Len(forwarded) < RequestMax
    /\ ~Rejects(ProxyRule, request)
    /\ EndsAt(ProxyRule, request, Len(request))
    /\ Head(request).path # "/admin"
    /\ forwarded' = Append(forwarded, request)
    /\ stream' = stream \o request
    /\ UNCHANGED <<parsed, isClosed>>

\* The origin reads one request.  It trusts the proxy's access control.
Parse(n) ==
    /\ ~Rejects(OriginRule, stream)
    /\ EndsAt(OriginRule, stream, n)
    /\ parsed' = Append(parsed, SubSeq(stream, 1, n))
    /\ stream' = SubSeq(stream, n + 1, Len(stream))
    /\ UNCHANGED <<forwarded, isClosed>>

\* After a framing error, the origin cannot find the next request.
Close ==
    /\ stream # <<>> /\ Rejects(OriginRule, stream)
    /\ stream' = <<>> /\ isClosed' = TRUE
    /\ UNCHANGED <<forwarded, parsed>>

\* The requests of a user.  A model may restrict them.
Request(u) == {<<h>> \o body : h \in Header(u), body \in Body(u)}

Read == Close \/ \E n \in DOMAIN stream : Parse(n)
Next == Read \/ \E u \in User : \E request \in Request(u) : Forward(request)

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ WF_vars(Read)

----------------------------------------------------------------------------
\* The origin sees the same requests as the proxy.  So the proxy, which matches
\* responses by their order, gives each one to the right user.
OneFramingInterpretationInv ==
    \A i \in DOMAIN parsed : i \in DOMAIN forwarded /\ parsed[i] = forwarded[i]

\* No request bypasses the proxy's access control.
NoSmuggledRequestInv == \A i \in DOMAIN parsed : parsed[i][1].path # "/admin"

\* No user's request, with its credentials, ends up in the body of another's.
NoCapturedRequestInv ==
    \A i \in DOMAIN parsed : \A k \in DOMAIN parsed[i] :
        parsed[i][k].from = parsed[i][1].from

\* The origin never waits for the rest of a request that has ended.
NoStallProp == <>[](stream = <<>>)

============================================================================
