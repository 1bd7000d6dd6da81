----------------- MODULE MCConsistentHashingRefinesTextbook -----------------
(***************************************************************************)
(* The membership and the placement of ConsistentHashing refine those of   *)
(* TextbookRing, if a key has one owner. The ring service is the           *)
(* textbook's only client, and a node's position is that of its first      *)
(* virtual node clockwise from the key.                                    *)
(*                                                                         *)
(* The data does not correspond: the textbook's servers are caches, and    *)
(* hand nothing over. So they stay empty here.                             *)
(***************************************************************************)
EXTENDS MCConsistentHashing

CONSTANTS key, ring

Textbook == INSTANCE TextbookRing WITH
  Client   <- {ring},
  Server   <- Node,
  Key      <- {key},
  RingSize <- Len(Walk) + 1,
  Hash     <- [x \in Node \cup {key} |-> IF x = key THEN 0 ELSE Place[x]],
  view     <- [c \in {ring} |-> views[Last].new],
  cached   <- [n \in Node |-> {}],
  messages <- {}

RefinesTextbook == Textbook!Spec

SameOwnerInv == New(Last) = {Textbook!Owner(key, views[Last].new)}

=============================================================================
