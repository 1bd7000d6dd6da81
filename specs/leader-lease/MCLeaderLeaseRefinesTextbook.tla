-------------------- MODULE MCLeaderLeaseRefinesTextbook --------------------
(***************************************************************************)
(* LeaderLease refines TextbookLease. A session is a client, and a release *)
(* is an early expiry. LeaderLease has no messages and no data, so the     *)
(* mapping derives the messages, and lets every leader write the same      *)
(* value.                                                                  *)
(***************************************************************************)
EXTENDS LeaderLease

CONSTANT None

VARIABLES
  led,      \* history: the sessions that have led
  accepted  \* history: the tokens that the storage has accepted

HistoryInit == Init /\ led = {} /\ accepted = {}

HistoryNext ==
  /\ Next
  /\ led' = led \cup leads'
  /\ accepted' = (accepted \cup {seen'}) \ {0}

HistorySpec == HistoryInit /\ [][HistoryNext]_<<vars, led, accepted>>

Messages ==
  {[type |-> "Acquire", source |-> s, dest |-> "store"] :
     s \in {u \in Session : asked[u] > 0}}
  \cup {[type |-> "Granted", source |-> "store", dest |-> given[t],
         token |-> t] : t \in 1..Last}
  \cup {[type |-> "Write", source |-> given[t], dest |-> "storage",
         token |-> t, value |-> "x"] : t \in sent}
  \cup {[type |-> "Accepted", source |-> "storage", dest |-> given[t],
         token |-> t, value |-> "x"] : t \in accepted}

Textbook == INSTANCE TextbookLease WITH
  Client   <- Session,
  Store    <- "store",
  Storage  <- "storage",
  Value    <- {"x"},
  holder   <- IF over = Last THEN None ELSE given[Last],
  issued   <- Last,
  token    <- [s \in Session |-> IF s \in led THEN asked[s] ELSE 0],
  leads    <- [s \in Session |-> s \in leads],
  fence    <- seen,
  data     <- IF seen = 0 THEN None ELSE "x",
  messages <- Messages

RefinesTextbook == Textbook!Spec

=============================================================================
