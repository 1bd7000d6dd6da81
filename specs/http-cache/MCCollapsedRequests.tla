------------------------ MODULE MCCollapsedRequests ------------------------
(***************************************************************************)
(* The values of MCCollapsedRequests*.cfg, and the faulty definitions that *)
(* the broken configurations substitute.                                   *)
(***************************************************************************)
EXTENDS CollapsedRequests

AnyText == STRING

ServeNobody(fetch) == {}

CollapseAgain(requests) ==
    IF requests = {} THEN {}
    ELSE LET r == CHOOSE r \in requests : TRUE
         IN  {[first |-> r, collapsed |-> requests \ {r}]}

============================================================================
