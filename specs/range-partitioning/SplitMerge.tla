---------------------------- MODULE SplitMerge -----------------------------
(***************************************************************************)
(* All ranges of a sorted key space: one splits, two merge, and any of     *)
(* them moves, while servers act on older shard maps. Chang et al.,        *)
(* "Bigtable", OSDI 2006, section 5.2; region epochs as in TiKV.           *)
(*                                                                         *)
(* The module records which keys a server stores, but not their values.    *)
(* RangeMove.tla follows the values of one key through a move. A server    *)
(* may receive any version of the map at any time, or never. All variables *)
(* are durable, so a crash changes nothing. Commit assumes the hand-over,  *)
(* whose messages are in RangeMove.tla.                                    *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Server,
    Nobody,      \* no server
    MaxKey,      \* the keys are 1..MaxKey, in this order
    Cut,         \* at first, the keys from Cut on are one range
    First,       \* the owner of that range
    Second,      \* the owner of the keys below Cut, if there are any
    Loaded,      \* the keys that have data at first
    MaxVersion   \* a bound on the versions of the map

ASSUME {First, Second} \subseteq Server /\ Nobody \notin Server
ASSUME Cut \in 1..MaxKey

VARIABLES
    maps,    \* maps[n]: version n of the shard map, a set of ranges
    known,   \* known[s]: the newest version that s has received
    fenced,  \* the ranges that their owners have fenced, by Id
    has,     \* has[s]: the keys of which s stores an entry
    written  \* the keys that were ever written

vars == <<maps, known, fenced, has, written>>

Key == 1..MaxKey
Last == Len(maps)
Ranges == maps[Last]

\* The epoch of a range is the version of the map that created it.
Range == [from : Key, until : Key, epoch : 1..Last,
          owner : Server, to : Server \cup {Nobody}]
NewRange(from, until, owner, epoch) ==
    [from |-> from, until |-> until, epoch |-> epoch,
     owner |-> owner, to |-> Nobody]
Id(range) == <<range.from, range.epoch>>
KeysOf(range) == range.from..range.until
At(n, key) == CHOOSE range \in maps[n] : key \in KeysOf(range)

\* The keys whose owner or destination is s in version n.
Held(s, n) == UNION {KeysOf(r) : r \in {q \in maps[n] : s \in {q.owner, q.to}}}

TypeOK ==
    /\ \A n \in 1..Last : maps[n] \subseteq Range
    /\ known \in [Server -> 1..Last]
    /\ fenced \subseteq Key \X (1..Last)
    /\ has \in [Server -> SUBSET Key]
    /\ written \subseteq Key

Init ==
    /\ maps = <<{NewRange(Cut, MaxKey, First, 1)} \cup
                IF Cut = 1 THEN {} ELSE {NewRange(1, Cut - 1, Second, 1)}>>
    /\ known = [s \in Server |-> 1]
    /\ fenced = {}
    /\ has = [s \in Server |-> Loaded \cap Held(s, 1)]
    /\ written = Loaded

----------------------------------------------------------------------------
(***************************************************************************)
(* The map service. An action names a range by its first key.              *)
(***************************************************************************)

\* One version is reserved for the end of each move in progress.
HasVersions(count) ==
    Last + Cardinality({r \in Ranges : r.to # Nobody}) + count <= MaxVersion

Replace(old, new) ==
    /\ maps' = Append(maps, (Ranges \ old) \cup new)
    /\ UNCHANGED <<known, has, written>>

\* No data moves, so the owner may learn of a split later.
Split(key) ==
    LET range == At(Last, key) IN
    /\ range.to = Nobody
    /\ range.from # key
    /\ HasVersions(1)
    /\ Replace({range}, {NewRange(range.from, key - 1, range.owner, Last + 1),
                         NewRange(key, range.until, range.owner, Last + 1)})
    /\ UNCHANGED fenced

Mergeable(left, right) == left.owner = right.owner

\* Both ranges are on one server, so again no data moves.
Merge(key) ==
    /\ key > 1
    /\ LET left == At(Last, key - 1)
           right == At(Last, key)
       IN  /\ left # right
           /\ left.to = Nobody /\ right.to = Nobody
           /\ Mergeable(left, right)
           /\ HasVersions(1)
           /\ Replace({left, right},
                      {NewRange(left.from, right.until, left.owner, Last + 1)})
    /\ UNCHANGED fenced

StartMove(key, s) ==
    LET range == At(Last, key) IN
    /\ range.from = key
    /\ range.to = Nobody
    /\ range.owner # s
    /\ HasVersions(2)
    /\ Replace({range}, {[range EXCEPT !.to = s]})
    /\ UNCHANGED fenced

IsCopied(range) ==
    /\ range \in maps[known[range.to]]
    /\ has[range.owner] \cap KeysOf(range) \subseteq has[range.to]

\* Only an owner that knows the range can have fenced it.  One that has missed a
\* split still serves the whole.
Commit(key) ==
    LET range == At(Last, key) IN
    /\ range.from = key
    /\ range.to # Nobody
    /\ Id(range) \in fenced
    /\ IsCopied(range)
    /\ Replace({range}, {NewRange(key, range.until, range.to, Last + 1)})
    /\ UNCHANGED fenced

GiveUp(key) ==
    LET range == At(Last, key) IN
    /\ range.from = key
    /\ range.to # Nobody
    /\ Replace({range}, {NewRange(key, range.until, range.owner, Last + 1)})
    /\ UNCHANGED fenced

----------------------------------------------------------------------------
(***************************************************************************)
(* The servers.                                                            *)
(***************************************************************************)

\* The ranges that s serves, by its own map.
Open(s) == {r \in maps[known[s]] : r.owner = s /\ Id(r) \notin fenced}
Serves(s) == UNION {KeysOf(range) : range \in Open(s)}

\* A server deletes the keys that it does not hold in the new map.
Hear(s, n) ==
    /\ n > known[s]
    /\ known' = [known EXCEPT ![s] = n]
    /\ has' = [has EXCEPT ![s] = @ \cap Held(s, n)]
    /\ UNCHANGED <<maps, fenced, written>>

\* The first write of a key.
Write(s, key) ==
    /\ key \in Serves(s) \ written
    /\ has' = [has EXCEPT ![s] = @ \cup {key}]
    /\ written' = written \cup {key}
    /\ UNCHANGED <<maps, known, fenced>>

\* The copy may be old: its sender knew of the move at some time.
TakeCopy(s, key) ==
    LET range == At(known[s], key) IN
    /\ range.to = s
    /\ key \in written \ has[s]
    /\ \E n \in 1..known[range.owner] : range \in maps[n]
    /\ has' = [has EXCEPT ![s] = @ \cup {key}]
    /\ UNCHANGED <<maps, known, fenced, written>>

Fence(s, key) ==
    LET range == At(known[s], key) IN
    /\ range.from = key
    /\ range \in Open(s)
    /\ range.to # Nobody
    /\ fenced' = fenced \cup {Id(range)}
    /\ UNCHANGED <<maps, known, has, written>>

Next ==
    \/ \E key \in Key : Split(key) \/ Merge(key) \/ Commit(key) \/ GiveUp(key)
    \/ \E s \in Server, key \in Key :
        StartMove(key, s) \/ Write(s, key) \/ TakeCopy(s, key) \/ Fence(s, key)
    \/ \E s \in Server, n \in 1..Last : Hear(s, n)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* Every key is in one range: there is no gap and no overlap.
RangesPartitionKeyspaceInv ==
    \A key \in Key : Cardinality({r \in Ranges : key \in KeysOf(r)}) = 1

\* Two servers never serve one key, however old their maps are.
OneOwnerInv == \A s, t \in Server : s # t => Serves(s) \cap Serves(t) = {}

\* Splits, merges and moves preserve data: an owner has all keys of its range.
NoKeyLostInv ==
    \A range \in Ranges : KeysOf(range) \cap written \subseteq has[range.owner]

\* Expected to fail: a server serves a range that has been split since.
DebugNewestRanges ==
    \A s \in Server : \A range \in Open(s) :
        range.until = At(Last, range.from).until

============================================================================
