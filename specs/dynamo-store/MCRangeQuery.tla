--------------------------- MODULE MCRangeQuery ----------------------------
(***************************************************************************)
(* For the models in MCRangeQuery*.cfg: the bug that                       *)
(* MCRangeQueryBrokenShortRead.cfg puts in the place of a definition.      *)
(***************************************************************************)
EXTENDS RangeQuery

\* A truncated page is taken for complete.
NoHorizon == MaxKey

============================================================================
