--------------------- MODULE MCHttpCacheRefinesTextbook ---------------------
(***************************************************************************)
(* HttpCache refines TextbookHttpCache, for one user with one read at a    *)
(* time, on clocks of the same rate. The configuration leaves out stale    *)
(* responses, timeouts, invalidation, eviction and crashes.                *)
(*                                                                         *)
(* In HttpCache a 304 counts as the whole response, so every request is a  *)
(* Miss here. A history variable remembers when the user's last read       *)
(* began.                                                                  *)
(***************************************************************************)
EXTENDS HttpCacheProperties

CONSTANT None

VARIABLE readAt

TheUser == CHOOSE u \in User : TRUE
TheRequest == CHOOSE q \in open : TRUE

Never == FALSE
NeverFor(x) == FALSE
IsIdle(u) == open = {}

HistoryNext ==
  /\ Next
  /\ readAt' = IF open # {} /\ open' = {} THEN TheRequest.at
               ELSE IF told' # told THEN now ELSE readAt

HistorySpec == Init /\ readAt = 0 /\ [][HistoryNext]_<<vars, readAt>>

StoredPage ==
  IF stored = {} THEN None
  ELSE LET r == CHOOSE s \in stored : TRUE
       IN  [version |-> r.version, at |-> r.born]

ShownPage ==
  IF told[TheUser] = Nothing THEN None
  ELSE [version |-> told[TheUser].version, at |-> readAt]

Gets ==
  {[type |-> "Get", source |-> "browser", dest |-> "origin",
    id |-> n, ifNoneMatch |-> None] : n \in DOMAIN asked}

Pages ==
  {[type |-> "Page", source |-> "origin", dest |-> "browser",
    id |-> a.n, version |-> a.version] : a \in answers}

Textbook == INSTANCE TextbookHttpCache WITH
  MaxAge    <- Lifetime,
  Ticks     <- {1},
  published <- [v \in Version |-> pages[v].since],
  stored    <- StoredPage,
  asked     <- Len(asked),
  askedAt   <- IF open = {} THEN None ELSE TheRequest.at,
  shown     <- ShownPage,
  messages  <- Gets \cup Pages

RefinesTextbook == Textbook!Spec

=============================================================================
