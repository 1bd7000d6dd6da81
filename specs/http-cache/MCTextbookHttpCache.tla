------------------------- MODULE MCTextbookHttpCache ------------------------
(***************************************************************************)
(* The bounds for model checking TextbookHttpCache, and the bugs that the  *)
(* Broken configurations put in place of a definition.                     *)
(***************************************************************************)
EXTENDS TextbookHttpCache

CONSTANTS MaxTime, MaxVersion, MaxRequest

Bounded == now <= MaxTime /\ Current <= MaxVersion /\ asked <= MaxRequest

-----------------------------------------------------------------------------
\* The age counts from the response, however slow it was.
TimeOfResponse == now

\* Any response ends the read.
IsAnyResponse(m) == askedAt # None

\* The origin answers 304 to every request with an ETag.
NotModifiedForAnyTag(m) ==
  /\ m \in Sent("Get")
  /\ m.ifNoneMatch # None
  /\ messages' = messages \cup
       {[type |-> "NotModified", source |-> "origin", dest |-> "browser",
         id |-> m.id]}
  /\ UNCHANGED <<now, published, stored, asked, askedAt, shown>>

=============================================================================
