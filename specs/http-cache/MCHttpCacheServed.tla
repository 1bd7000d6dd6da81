------------------------- MODULE MCHttpCacheServed --------------------------
(***************************************************************************)
(* The limit on staleness, by what users get. It does not trust the cache  *)
(* to say which responses it would serve.                                  *)
(***************************************************************************)
EXTENDS MCHttpCache

\* The page comes from the response to a request that has just ended.
IsForwarded(page) ==
    \E q \in open \ open', a \in answers : a.n = q.n /\ a.version = page.version

\* Any other page that a user gets was current recently enough.
ServedRecentlyProp ==
    [][\A u \in User :
        told'[u] \notin {told[u], Nothing, Failed} /\ ~IsForwarded(told'[u])
            => LagOf(told'[u].version) < Lifetime + Grace]_vars

\* A faulty definition: a stored response stays fresh.
AlwaysFresh(r) == TRUE
=============================================================================
