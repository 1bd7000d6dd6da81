---------------------------- MODULE MCTextbookTls ---------------------------
(***************************************************************************)
(* The bugs that the Broken configurations of TextbookTls put in place of  *)
(* a definition.                                                           *)
(***************************************************************************)
EXTENDS TextbookTls

\* The signature covers no share, so it fits every handshake.
EmptyTranscript(clientShare, serverShare) == <<>>

\* The server accepts the MAC of either side.
IsMacOfEitherSide(c, mac) == mac.key = serverKey[c]

=============================================================================
