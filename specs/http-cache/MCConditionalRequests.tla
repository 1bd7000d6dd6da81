----------------------- MODULE MCConditionalRequests -----------------------
(***************************************************************************)
(* The values of MCConditionalRequests*.cfg, and the faulty definitions    *)
(* that the broken configurations substitute.                              *)
(***************************************************************************)
EXTENDS ConditionalRequests

AnyText == STRING

FewTags == {{}, {[etag |-> "a", weak |-> FALSE]},
            {[etag |-> "a", weak |-> TRUE]}, {[etag |-> "*", weak |-> FALSE]}}

FewRepresentations ==
    {[etag |-> "a", modified |-> 0], [etag |-> "b", modified |-> 1]}

\* No action or property depends on the number of responses.
Uncounted == UNCHANGED responses

----------------------------------------------------------------------------
AlwaysUnchanged(r) == TRUE

ForCacheWithMatch(r) == r.method = "GET" /\ r.ifUnmodifiedSince = NoDate

ForCacheWithDate(r) == r.method = "GET" /\ r.ifMatch = {}

NeverKnownByDate(r, copy) == FALSE

============================================================================
