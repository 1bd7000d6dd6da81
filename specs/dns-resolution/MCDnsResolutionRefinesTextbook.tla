------------------- MODULE MCDnsResolutionRefinesTextbook -------------------
(***************************************************************************)
(* DnsResolution refines TextbookDns, for one name directly below the      *)
(* root. The configuration leaves out timeouts, evictions, secondaries and *)
(* the lookups of other names.                                             *)
(*                                                                         *)
(* DnsResolution counts TTLs down and has no clock, so history variables   *)
(* have the time. Its action Refer includes the root's response, which is  *)
(* a step of its own in the textbook. RootRefers adds that step, and       *)
(* changes no variable of DnsResolution.                                   *)
(***************************************************************************)
EXTENDS DnsResolution

CONSTANTS MaxTime, None

\* Within MaxTime no query times out, and no stale answer is dropped.
ASSUME MaxTime < Timeout /\ MaxTime < StaleMax

VARIABLES
  now,
  times,     \* times[v]: when version v was published
  until,     \* when the last delegation expires, or has expired
  referred   \* the queries to which the root has responded

history == <<now, times, until, referred>>

Never == FALSE
NeverFor(x) == FALSE

HistoryInit == Init /\ now = 0 /\ times = <<0>> /\ until = 0 /\ referred = {}

RootRefers ==
  /\ open # 0 /\ asked[open] = "root"
  /\ referred' = referred \cup {open}
  /\ UNCHANGED <<vars, now, times, until>>

HistoryNext ==
  \/ RootRefers
  \/ /\ Tick /\ now < MaxTime
     /\ now' = now + 1
     /\ UNCHANGED <<times, until, referred>>
  \/ /\ \E exists \in BOOLEAN : Publish(exists)
     /\ times' = Append(times, now)
     /\ UNCHANGED <<now, until, referred>>
  \/ /\ Step
     /\ Refer => open \in referred
     /\ until' = IF Refer THEN now - waited + Ttl ELSE until
     /\ UNCHANGED <<now, times, referred>>

HistorySpec == HistoryInit /\ [][HistoryNext]_<<vars, history>>

Address ==
  IF cached = Nothing THEN None
  ELSE [version |-> cached, expires |-> now + left]

OpenQuery ==
  IF open = 0 THEN None
  ELSE [name |-> "zone", zone |-> asked[open], at |-> now - waited]

Messages ==
  {[type |-> "Query", source |-> "resolver", dest |-> asked[id],
    id |-> id, name |-> "zone"] : id \in DOMAIN asked}
  \cup {[type |-> "Referral", source |-> "root", dest |-> "resolver",
         id |-> id, zone |-> "zone"] : id \in referred}
  \cup {[type |-> "Answer", source |-> "zone", dest |-> "resolver",
         id |-> a.question, version |-> a.version] : a \in answers}

Textbook == INSTANCE TextbookDns WITH
  Root        <- "root",
  Parent      <- [zone |-> "root"],
  Name        <- {"zone"},
  AddressTtl  <- Ttl,
  ReferralTtl <- Ttl,
  Ticks       <- {1},
  published   <- [zone |-> times],
  addresses   <- [zone |-> Address],
  referrals   <- [zone |-> IF server > 0 THEN now + server ELSE until],
  query       <- OpenQuery,
  asked       <- Len(asked),
  messages    <- Messages

RefinesTextbook == Textbook!Spec

=============================================================================
