--------------------- MODULE MCLocalCacheRefinesTextbook --------------------
(***************************************************************************)
(* LocalCache refines TextbookLocalCache if only other processes write.    *)
(* The configuration leaves out invalidations, failed loads, refreshing    *)
(* and crashes.                                                            *)
(*                                                                         *)
(* Each write stores the next number, so the value v is the textbook's     *)
(* version v + 1. A history variable has the times of the writes.          *)
(***************************************************************************)
EXTENDS MCLocalCache

VARIABLE written

HistoryInit == Init /\ written = [k \in Key |-> <<0>>]

HistoryNext ==
  /\ Next
  /\ \A k \in Key : db'[k] \in {db[k], db[k] + 1}
  /\ written' = [k \in Key |->
       IF db'[k] = db[k] THEN written[k] ELSE Append(written[k], now)]

HistorySpec == HistoryInit /\ [][HistoryNext]_<<vars, written>>

Entries ==
  [i \in DOMAIN cache |->
     [key |-> cache[i].key, version |-> cache[i].value + 1,
      expires |-> cache[i].expires]]

Loads ==
  {[id |-> l.id, key |-> l.key, at |-> l.at, waiters |-> l.waiters] :
     l \in loads}

LoadMessages ==
  {[type |-> "Load", source |-> "cache", dest |-> "db",
    id |-> id, key |-> requests[id].key] : id \in DOMAIN requests}

RowMessages ==
  {[type |-> "Row", source |-> "db", dest |-> "cache",
    id |-> row.id, version |-> row.value + 1] : row \in rows}

Textbook == INSTANCE TextbookLocalCache WITH
  entries  <- Entries,
  loads    <- Loads,
  asked    <- Len(requests),
  messages <- LoadMessages \cup RowMessages

RefinesTextbook == Textbook!Spec

=============================================================================
