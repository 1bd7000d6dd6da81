-------------------- MODULE MCCdnHierarchyRefinesTextbook -------------------
(***************************************************************************)
(* CdnHierarchy refines TextbookCdn, for a cacheable page with one         *)
(* variant, without purges, timeouts and crashes. An eviction is an        *)
(* expiry, and the clients of an edge are one reader.                      *)
(*                                                                         *)
(* In CdnHierarchy a request keeps its number through all tiers, and a     *)
(* message is consumed. Two history variables give the textbook's numbers  *)
(* and messages.                                                           *)
(***************************************************************************)
EXTENDS CdnHierarchy

CONSTANT None

ASSUME Edge \subseteq {"e1", "e2"}

ReaderAt(e) == IF e = "e1" THEN "alice" ELSE "bob"
Reader == {ReaderAt(e) : e \in Edge}

Parent ==
  [n \in Reader \cup Cache |->
     IF n \in Cache THEN Upstream(n) ELSE CHOOSE e \in Edge : ReaderAt(e) = n]

VARIABLES
  ever,   \* history: every message that was ever sent
  order   \* history: order[n] lists the requests that n has sent

\* The node that sends request r to its parent p.
ChildOf(p, r) ==
  IF p = "origin" THEN Shield
  ELSE IF p = Shield THEN requests[r].edge ELSE ReaderAt(p)

HistoryInit == Init /\ ever = {} /\ order = [n \in Reader \cup Cache |-> <<>>]

HistoryNext ==
  /\ Next
  /\ ever' = ever \cup messages'
  /\ order' = [n \in Reader \cup Cache |->
       LET new == {r \in 1..MaxRequest :
                     /\ Request(Parent[n], r) \in ever' \ ever
                     /\ ChildOf(Parent[n], r)' = n}
       IN  IF new = {} THEN order[n]
           ELSE Append(order[n], CHOOSE r \in new : TRUE)]

HistorySpec == HistoryInit /\ [][HistoryNext]_<<vars, ever, order>>

IdOf(n, r) == CHOOSE i \in DOMAIN order[n] : order[n][i] = r

RequestTo(p, r) ==
  [type |-> "Request", source |-> ChildOf(p, r), dest |-> p,
   id |-> IdOf(ChildOf(p, r), r)]

Translated(m) ==
  IF m.type = "Request" THEN RequestTo(m.dest, m.number)
  ELSE LET n == IF m.dest = "client" THEN ReaderAt(requests[m.number].edge)
                ELSE m.dest
       IN  [type |-> "Response", source |-> Parent[n], dest |-> n,
            id |-> IdOf(n, m.number), version |-> m.page.version]

CopyAt(c) == IF stored[c] = <<>> THEN None ELSE stored[c][1].version

WaitingAt(c) ==
  UNION {{RequestTo(c, r) : r \in Range(f.askers)} : f \in fills[c]}

Textbook == INSTANCE TextbookCdn WITH
  Origin   <- "origin",
  copy     <- [c \in Cache |-> CopyAt(c)],
  waiting  <- [c \in Cache |-> WaitingAt(c)],
  asked    <- [n \in Reader \cup Cache |-> Len(order[n])],
  messages <- {Translated(m) : m \in ever}

RefinesTextbook == Textbook!Spec

=============================================================================
