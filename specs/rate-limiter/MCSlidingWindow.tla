-------------------------- MODULE MCSlidingWindow --------------------------
(***************************************************************************)
(* Definitions for MCSlidingWindow*.cfg, among them the faulty ones that   *)
(* the Broken configurations substitute.                                   *)
(***************************************************************************)
EXTENDS SlidingWindow

\* A fixed window: what passed in the window before is forgotten.
NothingCarried == 0

============================================================================
