--------------------------- MODULE StoredFields ----------------------------
(***************************************************************************)
(* The header fields that a cache stores with a response, and how a 304    *)
(* updates them (RFC 9111, sections 3.1 and 3.2). A hop-by-hop field       *)
(* concerns one connection. It has a well-known name, or the Connection    *)
(* field of its message lists it.                                          *)
(*                                                                         *)
(* Not modelled: the syntax of fields, and which responses may be stored.  *)
(***************************************************************************)
CONSTANTS
    Name,
    Value,
    HopByHop,   \* the well-known names of hop-by-hop fields
    Local       \* the values that are true only of one connection

\* The header of each response that is stored, or is being revalidated.
VARIABLE headers

Header == SUBSET (Name \X Value)

\* `connection': the names that the Connection field lists.
Response == [header : Header, connection : SUBSET Name]

TypeOK == headers \subseteq Header

Init == headers = {}

----------------------------------------------------------------------------
NamesOf(header) == {field[1] : field \in header}
Without(header, names) == {field \in header : field[1] \notin names}

EndToEnd(response) ==
    Without(response.header, HopByHop \cup response.connection)

Store(response) == headers' = headers \cup {EndToEnd(response)}

\* A 304 replaces the fields that it has, and leaves the others. The old Age
\* is dropped, because the age of a validated response starts again.
Freshen(old, response) ==
    LET new == EndToEnd(response)
        kept == Without(old, NamesOf(new) \cup {"age"})
    IN  headers' = headers \cup {kept \cup new}

\* Responses are replaced, invalidated, evicted, or lost in a crash.
Discard(some) == headers' = headers \ some

\* The upstream server declares its hop-by-hop fields.
IsWellFormed(response) ==
    \A field \in response.header :
        field[2] \in Local => field[1] \in HopByHop \cup response.connection

Next ==
    \/ \E response \in Response :
         /\ IsWellFormed(response)
         /\ Store(response) \/ \E old \in headers : Freshen(old, response)
    \/ \E some \in SUBSET headers : Discard(some)

Spec == Init /\ [][Next]_headers

----------------------------------------------------------------------------
\* A cache stores nothing that was meant for its own connection.
EndToEndInv == \A field \in UNION headers : field[2] \notin Local

============================================================================
