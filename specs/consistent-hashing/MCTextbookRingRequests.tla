----------------------- MODULE MCTextbookRingRequests -----------------------
(***************************************************************************)
(* The guarantee of TextbookRing by where requests go, without the         *)
(* operator Owner. Each client learns of some servers, and then asks for   *)
(* one key. There are as many keys as servers, evenly spread.              *)
(***************************************************************************)
EXTENDS MCTextbookRing

VARIABLES
  told,   \* told[c]: the servers of which client c was told
  asked   \* asked[c]: the key for which it has asked, as a set

EvenHashes == [x \in Server \cup Key |-> DenseHashes[x]]

Tell(c, servers) == told' = [told EXCEPT ![c] = servers] /\ UNCHANGED asked

Request(c) ==
  /\ asked[c] = {}
  /\ \/ \E s \in Server :
          \/ Join(c, s) /\ Tell(c, told[c] \cup {s})
          \/ Leave(c, s) /\ Tell(c, told[c] \ {s})
     \/ \E key \in Key :
          Get(c, key) /\ asked' = [asked EXCEPT ![c] = {key}] /\ UNCHANGED told

RequestSpec ==
  /\ Init /\ told = [c \in Client |-> First] /\ asked = [c \in Client |-> {}]
  /\ [][\E c \in Client : Request(c)]_<<vars, told, asked>>

Askers == {c \in Client : asked[c] # {}}
Reached(c) == {m.dest : m \in {m \in messages : m.source = c}}

\* A request reaches a known server. A key moves only to a server that has
\* joined, or from one that has left. No server gets more than its share, so
\* only that share moves.
FewKeysMoveInv ==
  \A c, d \in Askers :
    /\ \E s \in told[c] : Reached(c) = {s}
    /\ asked[c] = asked[d] /\ Reached(c) # Reached(d) =>
         ~(Reached(c) \subseteq told[d] /\ Reached(d) \subseteq told[c])
    /\ asked[c] # asked[d] /\ told[c] = Server /\ told[d] = Server =>
         Reached(c) # Reached(d)

\* A faulty definition: the server at the lowest position owns all keys.
PositionOnly(key, s) == Hash[s]
=============================================================================
