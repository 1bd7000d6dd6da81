---------------------- MODULE MCRetriesRefinesTextbook ----------------------
(***************************************************************************)
(* Retries refines TextbookRetry, if the front has one server, passes on   *)
(* one call at a time, and does not crash. The front is the textbook's     *)
(* client. An attempt that is dropped counts as refused, and a hedge as a  *)
(* retry after a timeout.                                                  *)
(***************************************************************************)
EXTENDS Retries, Sequences

CONSTANTS TheServer, MaxAttempts

VARIABLES
  requests,  \* history: requests[n] is the textbook's message for attempt n
  ok         \* history: the attempts that were executed

Open == {c \in Call : phase[c] = "open"}
Live == {a[2] : a \in sent \cup working}

Latest ==
  IF made = 0 THEN [call |-> 0, attempt |-> 0, isIdempotent |-> FALSE]
  ELSE requests[made]

NewRequest ==
  [type |-> "Request", source |-> "front", dest |-> "server",
   call |-> IF Open = {} THEN Latest.call + 1 ELSE Latest.call,
   attempt |-> IF Open = {} THEN 1 ELSE Latest.attempt + 1,
   isIdempotent |-> Open' \subseteq Again]

HistoryInit == Init /\ requests = <<>> /\ ok = {}

HistoryNext ==
  /\ Next
  /\ Cardinality(Open') <= 1
  /\ requests' = IF made' > made THEN Append(requests, NewRequest) ELSE requests
  /\ ok' = IF done' # done THEN ok \cup (Live \ Live') ELSE ok

HistorySpec == HistoryInit /\ [][HistoryNext]_<<vars, requests, ok>>

\* Overrides for the configuration. Tell changes nothing that the textbook has.
NeverCrash == FALSE /\ UNCHANGED vars
NeverTell(c, answer) == FALSE /\ UNCHANGED vars

ResponseTo(n) ==
  [type |-> IF n \in ok THEN "Ok" ELSE "Refused",
   source |-> "server", dest |-> "front",
   call |-> requests[n].call, attempt |-> requests[n].attempt]

Textbook == INSTANCE TextbookRetry WITH
  Client       <- "front",
  Server       <- "server",
  MaxTokens    <- MaxBudget,
  call         <- Latest.call,
  isIdempotent <- Latest.isIdempotent,
  attempt      <- IF Open = {} THEN 0 ELSE Latest.attempt,
  tokens       <- budget[TheServer],
  executed     <- {requests[n] : n \in ok},
  messages     <- {requests[n] : n \in 1..made}
                    \cup {ResponseTo(n) : n \in (1..made) \ Live}

RefinesTextbook == Textbook!Spec

=============================================================================
