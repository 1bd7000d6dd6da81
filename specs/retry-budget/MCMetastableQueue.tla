------------------------- MODULE MCMetastableQueue -------------------------
(***************************************************************************)
(* Variants and bugs for MCMetastableQueue*.cfg.                           *)
(***************************************************************************)
EXTENDS MetastableQueue

\* The server ignores deadlines.
KeptAll(requests) == requests

\* The retry budget is empty, as it soon is in an outage.
NoneRetried(timeouts) == 0

=============================================================================
