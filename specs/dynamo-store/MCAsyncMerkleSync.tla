------------------------- MODULE MCAsyncMerkleSync --------------------------
(***************************************************************************)
(* For the models in MCAsyncMerkleSync*.cfg.                               *)
(***************************************************************************)
EXTENDS AsyncMerkleSync

\* In random histories: the first eight operations of three clients.
Operations == 1..24

============================================================================
