-------------------------- MODULE MCPreconditions --------------------------
(***************************************************************************)
(* For the models in MCPreconditions*.cfg: a few lists of ETags, and the   *)
(* bugs that the ...Broken*.cfg substitute for a definition.               *)
(***************************************************************************)
EXTENDS Preconditions

FewTags == {{}, {Any}, {<<"strong", 1>>}, {<<"weak", 1>>},
            {<<"strong", 0>>, <<"strong", 2>>}}

\* The field is compared as one text.
MatchesAsText(tags) == exists /\ tags = {Current}

\* The comparison is weak.
MatchesWeakToo(tags) == MatchesWeakly(tags)

\* If-Modified-Since takes precedence over If-None-Match.
IsKnownDateFirst(r) ==
    IF r.ifModifiedSince # NoDate THEN IsKnownByDate(r)
    ELSE MatchesWeakly(r.ifNoneMatch)

============================================================================
