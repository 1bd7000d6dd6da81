---------------------------- MODULE MCTextbookDns ---------------------------
(***************************************************************************)
(* The tree and the bounds for model checking TextbookDns, and the bugs    *)
(* that the Broken configurations put in place of a definition.            *)
(***************************************************************************)
EXTENDS TextbookDns

CONSTANTS MaxTime, MaxVersion, MaxQuery

Tld == {"com", "org"}

Tree ==
  [z \in Tld \cup Name |->
     IF z \in Tld THEN Root ELSE IF z = "wiki.org" THEN "org" ELSE "com"]

Bounded ==
  /\ now <= MaxTime
  /\ \A n \in Name : Current(n) <= MaxVersion

\* No lookup begins after MaxQuery queries. One that has begun is not cut off,
\* or ResolvesProp would hold for a resolver that never finishes.
FewLookups == query = None /\ query' # None => asked < MaxQuery

-----------------------------------------------------------------------------
\* Any response counts as that to the open query.
IsAnyResponse(m) == query # None

\* A TTL counts from the response, however slow it was.
ExpiriesFromResponse(ttl) == {now + ttl}

\* A lookup ends, but its answer is thrown away.
FinishWithoutAddress(m) ==
  /\ m \in Sent("Answer")
  /\ IsAwaited(m)
  /\ query' = None
  /\ UNCHANGED <<now, published, addresses, referrals, asked, messages>>
=============================================================================
