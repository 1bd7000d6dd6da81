------------------------ MODULE MCTextbookLocalCache ------------------------
(***************************************************************************)
(* The bounds for model checking TextbookLocalCache, and the bugs that the *)
(* Broken configurations put in place of a definition.                     *)
(***************************************************************************)
EXTENDS TextbookLocalCache

CONSTANTS MaxTime, MaxVersion, MaxLoad

Bounded ==
  /\ now <= MaxTime
  /\ \A k \in Key : Current(k) <= MaxVersion
  /\ asked <= MaxLoad

-----------------------------------------------------------------------------
\* The TTL counts from the row, however slow it was.
ExpiriesFromRow(l) == {now + Ttl}

\* Nothing is evicted.
UsingWithoutEviction(e) == Append(Without(e.key), e)

=============================================================================
