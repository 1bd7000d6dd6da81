-------------------- MODULE MCTlsHandshakeRefinesTextbook -------------------
(***************************************************************************)
(* TlsHandshake refines TextbookTls for one connection, on which the       *)
(* server is offered the strong group. One connection has no ticket to     *)
(* resume with.                                                            *)
(*                                                                         *)
(* TlsHandshake has no messages, because they follow from the transcripts. *)
(* Its share 0 is the attacker's.                                          *)
(***************************************************************************)
EXTENDS TlsHandshake

CONSTANT None

ASSUME MaxClient = 1 /\ MaxServer = 1

HellosWithStrong == {hello \in Hello : Strong \in hello.groups}

ShareOf(owner, number) ==
  [owner |-> IF number = 0 THEN "mallory" ELSE owner, connection |-> "alice"]

KeyOf(transcript) ==
  <<ShareOf("alice", transcript[1].share),
    ShareOf("shop", transcript[2].share)>>

Messages ==
  {[type |-> "ClientHello", source |-> "alice", dest |-> "shop",
    connection |-> "alice", share |-> ShareOf("alice", c)] :
     c \in DOMAIN client}
  \cup {[type |-> "ServerHello", source |-> "shop", dest |-> "alice",
         share |-> ShareOf("shop", s), certificate |-> "shop",
         signature |-> [signer |-> "shop", over |-> KeyOf(server[s])],
         mac |-> [key |-> KeyOf(server[s]), side |-> "server"]] :
          s \in DOMAIN server}
  \cup {[type |-> "Finished", source |-> "alice", dest |-> "shop",
         connection |-> "alice",
         mac |-> [key |-> KeyOf(client[c]), side |-> "client"]] :
          c \in Connected}

Phase ==
  IF client = <<>> THEN "idle"
  ELSE IF 1 \in Connected THEN "connected"
  ELSE IF 1 \in aborted THEN "aborted" ELSE "waiting"

Textbook == INSTANCE TextbookTls WITH
  Client    <- {"alice"},
  Server    <- "shop",
  Attacker  <- "mallory",
  phase     <- [alice |-> Phase],
  key       <- [alice |-> IF 1 \in Connected THEN KeyOf(client[1]) ELSE None],
  serverKey <- [alice |-> IF server = <<>> THEN None ELSE KeyOf(server[1])],
  confirmed <- {"alice" : s \in finished},
  messages  <- Messages

RefinesTextbook == Textbook!Spec

=============================================================================
