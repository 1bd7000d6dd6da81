----------------------------- MODULE RangeScan -----------------------------
(***************************************************************************)
(* A range scan, read page by page while other clients put and delete      *)
(* keys. The client holds the cursor. Each page is read atomically, but    *)
(* the scan is not a snapshot.                                             *)
(*                                                                         *)
(* A page may end at any key: at the end of a range, however the ranges    *)
(* are cut at that moment, or when it is full. SplitMerge.tla shows that   *)
(* the server of a range has all its keys, so a page is read from the one  *)
(* true set of keys here. Pages may be lost, duplicated and delayed.       *)
(* Values are not modelled.                                                *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Client,
    MaxKey,  \* the keys are 1..MaxKey, in this order
    Stable   \* the keys that always exist

VARIABLES
    live,   \* the keys that exist
    scan,   \* scan[c]: the cursor, the end and the rows so far of c's scan
    pages   \* pages[c]: the pages that were sent for that scan

vars == <<live, scan, pages>>

Key == 1..MaxKey
Position == 1..(MaxKey + 1)
Idle == [from |-> 0, cursor |-> 0, to |-> 0, rows |-> <<>>]

TypeOK ==
    /\ live \subseteq Key
    /\ \A c \in Client :
        /\ scan[c] = Idle \/ scan[c] \in
            [from : Key, cursor : Key, to : Position, rows : Seq(Key)]
        /\ pages[c] \subseteq [from : Key, next : Position, rows : Seq(Key)]

Init ==
    /\ live = Stable
    /\ scan = [c \in Client |-> Idle]
    /\ pages = [c \in Client |-> {}]

Put(key) ==
    /\ live' = live \cup {key}
    /\ UNCHANGED <<scan, pages>>

Delete(key) ==
    /\ key \notin Stable
    /\ live' = live \ {key}
    /\ UNCHANGED <<scan, pages>>

BeginScan(c, from, to) ==
    /\ scan[c] = Idle
    /\ scan' = [scan EXCEPT ![c] =
        [from |-> from, cursor |-> from, to |-> to, rows |-> <<>>]]
    /\ UNCHANGED <<live, pages>>

RowsIn(from, next) ==
    SelectSeq([key \in Key |-> key],
              LAMBDA key : key \in live /\ from <= key /\ key < next)

\* The request may be a delayed one, with an earlier cursor.  The only page of
\* an empty interval ends where the scan does.
ReadPage(c, from, next) ==
    /\ scan[c] # Idle
    /\ from \in scan[c].from..scan[c].cursor
    /\ next = scan[c].to \/ next \in (from + 1)..scan[c].to
    /\ pages' = [pages EXCEPT ![c] =
        @ \cup {[from |-> from, next |-> next, rows |-> RowsIn(from, next)]}]
    /\ UNCHANGED <<live, scan>>

IsAtCursor(c, page) == page.from = scan[c].cursor

TakePage(c, page) ==
    /\ page \in pages[c]
    /\ IsAtCursor(c, page)
    /\ page.next < scan[c].to
    /\ scan' = [scan EXCEPT ![c].cursor = page.next, ![c].rows = @ \o page.rows]
    /\ UNCHANGED <<live, pages>>

\* The client takes the last page, reaches its limit, gives up or crashes.
EndScan(c) ==
    /\ scan[c] # Idle
    /\ scan' = [scan EXCEPT ![c] = Idle]
    /\ pages' = [pages EXCEPT ![c] = {}]
    /\ UNCHANGED live

Next ==
    \/ \E key \in Key : Put(key) \/ Delete(key)
    \/ \E c \in Client :
        \/ \E from \in Key, to \in Position :
            BeginScan(c, from, to) \/ ReadPage(c, from, to)
        \/ \E page \in pages[c] : TakePage(c, page)
        \/ EndScan(c)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* What c returns if this page is its last one.
Result(c, page) == scan[c].rows \o page.rows
Usable(c) == {page \in pages[c] : IsAtCursor(c, page)}

\* A scan returns keys of its interval, in order, and none twice.
KeysOnceInOrderInv ==
    \A c \in Client : \A page \in Usable(c) :
        LET rows == Result(c, page) IN
        \A i \in DOMAIN rows :
            /\ scan[c].from <= rows[i] /\ rows[i] < scan[c].to
            /\ i > 1 => rows[i - 1] < rows[i]

\* A scan skips no key that exists all the time.
NoKeySkippedInv ==
    \A c \in Client : \A page \in Usable(c) :
        \A key \in Stable \cap (scan[c].from..(page.next - 1)) :
            \E i \in DOMAIN Result(c, page) : Result(c, page)[i] = key

============================================================================
